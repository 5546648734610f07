import { parseAppId } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod';
import { readQuery } from '../lib/http';
import { appRefSchema } from '../lib/schemas';
import { AppAuthorizer } from './AppAuthorizer';
import { RouteTable } from './RouteTable';

const querySchema = z.strictObject({
  app: z
    .string()
    .regex(/^.+\/[^/]+\/[^/]+$/, 'expected cluster/namespace/name')
    .optional(),
});

/** The route from which the UI learns what to offer. The policy alone does not know the access rules. */
export function addAccessRoute(
  routes: RouteTable,
  authorizer: AppAuthorizer,
  alerts: { problem(): Promise<string | undefined> },
): void {
  routes.forAllCallers('GET /access', {
    read: request => {
      const { app } = readQuery(querySchema, request.query);
      return app ? readQuery(appRefSchema, parseAppId(app)) : undefined;
    },
    audit: 'none',
    authorize: 'in-serve',
    serve: async (ref, { credentials }) => ({
      ...(await authorizer.accessOf(ref, credentials)),
      alertsProblem: ref ? undefined : await alerts.problem(),
    }),
  });
}
