import { NotAllowedError } from '@backstage/errors';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';
import { auditEvent } from '../../auth/audit';
import { RouteTable } from '../../auth/RouteTable';
import { appWith } from '../../lib/http';
import { repairRequestSchema } from '../schemas';
import { HostConfirmer } from './HostConfirmer';
import { whyCannotConfirm } from './whyCannotConfirm';

/** More would not fit into the annotation. */
const MAX_HOSTS = 16;

const confirmationSchema = z.strictObject({
  request: repairRequestSchema,
  hosts: z
    .array(
      z
        .string()
        .trim()
        .max(400)
        .regex(/^[^@\s]+@\S+$/, 'must be node@outage, as the plan lists it'),
    )
    .min(1, 'must name a host')
    .max(MAX_HOSTS),
  names: z.array(z.string().trim().toLowerCase().max(253)).max(MAX_HOSTS),
});

/** The route that confirms dead hosts. */
export function addHostRoute(
  routes: RouteTable,
  options: Parameters<typeof whyCannotConfirm>[0],
  confirmer: HostConfirmer,
): void {
  // A service gets this far, so that the audit log has its refusal.
  routes.forAllCallers(`POST ${APP_PATH}/host-confirmations`, {
    maxBody: '32kb',
    read: request => appWith(request, 'body', confirmationSchema),
    audit: ({ ref, hosts }) =>
      auditEvent('app-repair', 'high', ref, {
        actionType: 'confirm-hosts',
        hosts,
      }),
    authorize: async ({ ref }, { credentials }) => {
      const why = await whyCannotConfirm(options, ref, credentials);
      if (why) throw new NotAllowedError(why);
    },
    serve: ({ ref, ...asked }, call) => confirmer.confirm(ref, asked, call),
    outcome: ({ hosts }) => ({
      meta: { confirmed: hosts.map(it => ({ ...it })) },
    }),
  });
}
