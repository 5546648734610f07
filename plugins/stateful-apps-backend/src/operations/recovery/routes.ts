import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { readEvent } from '../../auth/audit';
import { RouteTable } from '../../auth/RouteTable';
import { appOf } from '../../lib/http';
import { RecoveryChecks } from './RecoveryChecks';

/** The routes of the recovery check. Like a plan, it is for the users who may read the app. */
export function addRecoveryRoutes(
  routes: RouteTable,
  authorizer: AppAuthorizer,
  checks: RecoveryChecks,
): void {
  for (const method of ['GET', 'POST'] as const) {
    routes.forUsers(`${method} ${APP_PATH}/recovery-check`, {
      read: appOf,
      audit: ({ ref }) => readEvent('recovery-check', ref),
      authorize: authorizer.requireRead,
      serve: async ({ ref }) =>
        method === 'GET' ? checks.get(ref) : checks.run(ref),
    });
  }
}
