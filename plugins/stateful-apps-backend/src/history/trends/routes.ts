import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { readEvent } from '../../auth/audit';
import { RouteTable } from '../../auth/RouteTable';
import { appWith } from '../../lib/http';
import { TrendsService } from './TrendsService';

const querySchema = z
  .object({
    range: z
      .string()
      .trim()
      .toLowerCase()
      .pipe(z.enum(['1h', '24h', '7d']))
      .default('1h'),
  })
  .strict();

/** The route of the history lanes and the trend charts. */
export function addTrendsRoute(
  routes: RouteTable,
  authorizer: AppAuthorizer,
  trends: TrendsService,
): void {
  routes.forAllCallers(`GET ${APP_PATH}/trends`, {
    read: request => appWith(request, 'query', querySchema),
    audit: ({ ref }) => readEvent('trends', ref),
    authorize: authorizer.requireRead,
    serve: ({ ref, range }, call) => trends.get(ref, range, call),
  });
}
