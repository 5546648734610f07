import { Handler } from 'express';
import { Knex } from 'knex';
import { createActivityRouter } from './activity/router';
import { createRouter } from './apps/router';
import { createAccessRouter } from './auth/router';
import { createBackupRouter } from './backups/router';
import { BackupService } from './backups/service/BackupService';
import { Dependencies } from './context/dependencies';
import { createCreationRouter } from './create/router';
import { createLeftoversRouter } from './leftovers/router';
import { explainOutage } from './lib/database/explainOutage';
import { createHostRouter } from './repair/hosts/router';
import { createRecoveryRouter } from './repair/recovery/router';
import { createRepairRouter } from './repair/router';
import { createSchemaRouter } from './schema/router';
import { createSetupRouter } from './setup/router';
import { createTrendsRouter } from './trends/router';

type OptionsOf<T extends (options: never) => unknown> = Parameters<T>[0];

/** Serves the plugin's HTTP API. */
export function addRoutes(
  parts: Dependencies &
    OptionsOf<typeof createRouter> &
    OptionsOf<typeof createTrendsRouter> &
    OptionsOf<typeof createLeftoversRouter> &
    OptionsOf<typeof createActivityRouter> &
    OptionsOf<typeof createSetupRouter> &
    OptionsOf<typeof createCreationRouter> &
    OptionsOf<typeof createRepairRouter> &
    OptionsOf<typeof createHostRouter> &
    OptionsOf<typeof createRecoveryRouter> & {
      backups: BackupService;
      knex: Knex;
    },
): void {
  const { httpAuth, httpRouter, backups, knex, logger } = parts;
  httpRouter.use(createRouter(parts));
  httpRouter.use(createSchemaRouter());
  httpRouter.use(createTrendsRouter(parts));
  httpRouter.use(createLeftoversRouter(parts));
  httpRouter.use(createActivityRouter(parts));
  httpRouter.use(createAccessRouter(parts));
  httpRouter.use(createSetupRouter(parts));
  httpRouter.use(createCreationRouter(parts));
  httpRouter.use(createRepairRouter(parts));
  httpRouter.use(createHostRouter(parts));
  httpRouter.use(createRecoveryRouter(parts));
  httpRouter.use(createBackupRouter({ httpAuth, service: backups }));
  // Express tells an error handler by its four parameters, whatever its type.
  httpRouter.use(explainOutage(knex, logger) as unknown as Handler);
}
