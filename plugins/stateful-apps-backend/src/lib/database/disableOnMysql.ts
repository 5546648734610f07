import {
  DatabaseService,
  HttpRouterService,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';

const MESSAGE =
  'The stateful-apps plugin is disabled because it does not support MySQL: set client (pg or better-sqlite3) and connection under backend.database.plugin.stateful-apps to give it its own database.';

/**
 * On MySQL, logs how to configure another database and answers every request
 * with the same message. It does not throw, because by default a plugin that
 * fails to start stops the whole backend.
 *
 * MySQL lacks the partial index that allows only one running repair per app.
 *
 * @returns whether the plugin must skip the rest of its startup.
 */
export async function disableOnMysql(services: {
  database: DatabaseService;
  httpRouter: HttpRouterService;
  logger: LoggerService;
}): Promise<boolean> {
  const knex = await services.database.getClient();
  if (knex.client.dialect !== 'mysql') return false;
  services.logger.error(MESSAGE);
  services.httpRouter.use((_request, _response, next) =>
    next(new ServiceUnavailableError(MESSAGE)),
  );
  return true;
}
