import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppRef,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { Request } from 'express';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { AuditEvent, auditEvent, readEvent } from '../auth/audit';
import { isSentByTask } from '../auth/callers';
import { Guard, RouteTable } from '../auth/RouteTable';
import { RolloutRepairs } from '../create/write/rollout';
import { appOf, appWith, queryWithKeys, readQuery } from '../lib/http';
import { PlanAuditCache } from './PlanAuditCache';
import { RepairService } from './RepairService';
import {
  approvalSchema,
  repairQuerySchema,
  repairRequestSchema,
} from './schemas';

/** The settings of an update can contain HTML pages, and a ConfigMap holds at most 1 MiB. */
const MAX_BODY = '1mb';

const repairIdSchema = z.object({
  id: z.guid('must be the ID of a repair'),
});

const pageSchema = z.object({
  cursor: z.guid('must be the nextCursor of the previous page').optional(),
});

const backupSchema = repairIdSchema.extend({
  file: z
    .string()
    .max(300)
    .regex(/^[a-z0-9][a-z0-9.-]*$/, 'must be the name of a repair backup file'),
});

const REPAIR = `${APP_PATH}/repairs/{id}` as const;

type Start = { ref: AppRef; approval: RepairApproval };

const repairOf = (request: Request) =>
  appWith(request, 'params', repairIdSchema);

/** A task acts as its creator, even if another user cancels it, so its event names no initiator. */
function cancelEvent(
  ref: AppRef,
  repair: string,
  credentials: BackstageCredentials,
): AuditEvent {
  const isByTask = isSentByTask(credentials);
  const actionType = isByTask ? 'task-cancelled' : 'cancel';
  return {
    ...auditEvent('app-repair', 'medium', ref, { actionType, repair }),
    ...(isByTask && { omitsInitiator: true }),
  };
}

/**
 * The routes that plan and run repairs. `RepairRunner` audits the steps.
 *
 * @param repairer - Checks the permissions, which depend on the plan or the stored run.
 */
export function addRepairRoutes(
  routes: RouteTable,
  repairer: RepairService,
): RolloutRepairs {
  const seen = new PlanAuditCache();
  const planning: Guard<
    { ref: AppRef; request: RepairRequest },
    void,
    RepairPlanView
  > = {
    audit: ({ ref, request: { repair } }) =>
      readEvent('repair-plan', ref, { repair }),
    authorize: 'in-serve',
    serve: ({ ref, request }, call) => repairer.plan(ref, request, call),
    outcome: ({ id, refusedBy }) => ({
      meta: { planId: id, ...(refusedBy && { refusedBy }) },
    }),
    severityOf: (...read) => (seen.isNews(...read) ? 'medium' : 'low'),
  };

  routes.forAllCallers(`GET ${APP_PATH}/repair-plan`, {
    read: (request: Request) => ({
      request: readQuery(repairQuerySchema, queryWithKeys(request)),
      ...appOf(request),
    }),
    ...planning,
  });

  const plan = routes.forAllCallers(`POST ${APP_PATH}/repair-plan`, {
    maxBody: MAX_BODY,
    read: (request: Request) => ({
      ...appOf(request),
      request: readQuery(repairRequestSchema, request.body),
    }),
    ...planning,
  });

  routes.forAllCallers(`GET ${APP_PATH}/repairs`, {
    read: request => appWith(request, 'query', pageSchema),
    audit: ({ ref }) => readEvent('repairs', ref),
    authorize: 'in-serve',
    serve: ({ ref, cursor }, call) => repairer.list(ref, call, cursor),
  });

  const start = routes.forAllCallers(`POST ${APP_PATH}/repairs`, {
    maxBody: MAX_BODY,
    read: (request): Start => ({
      approval: readQuery(approvalSchema, request.body),
      ...appOf(request),
    }),
    audit: startEvent,
    authorize: 'in-serve',
    serve: ({ ref, approval }, call) => repairer.start(ref, approval, call),
    outcome: ({ id, setUid, plan: { risks } }) => ({
      meta: {
        repair: id,
        setUid,
        ...(risks && {
          risks: risks.map(({ code, sentence }) => ({ code, sentence })),
        }),
      },
    }),
    status: 202,
  });

  routes.forAllCallers(`GET ${REPAIR}`, {
    read: repairOf,
    audit: ({ ref, id }) => readEvent('repair', ref, { repair: id }),
    authorize: 'in-serve',
    serve: ({ ref, id }, call) => repairer.get(ref, id, call),
  });

  routes.forAllCallers(`POST ${REPAIR}/cancel`, {
    read: repairOf,
    audit: ({ ref, id }, { credentials }) => cancelEvent(ref, id, credentials),
    authorize: 'in-serve',
    serve: ({ ref, id }, call) => repairer.cancel(ref, id, call),
    status: 202,
  });

  routes.forAllCallers(`GET ${REPAIR}/backups`, {
    read: repairOf,
    audit: ({ ref, id }) => readEvent('repair-backups', ref, { repair: id }),
    authorize: 'in-serve',
    serve: ({ ref, id }, call) => repairer.listBackups(ref, id, call),
  });

  routes.forAllCallers(`GET ${REPAIR}/backups/{file}`, {
    read: request => appWith(request, 'params', backupSchema),
    audit: ({ ref, id, file }) =>
      auditEvent('app-repair', 'high', ref, {
        actionType: 'read-backup',
        repair: id,
        name: file,
      }),
    authorize: 'in-serve',
    serve: ({ ref, id, file }, call) =>
      repairer.readBackup(ref, id, file, call),
    send: async (response, run, _, { file }) => {
      const bytes = await prefetched(await run());
      response.type('application/octet-stream').set({
        'Cache-Control': 'no-store',
        'Content-Disposition': `attachment; filename="${file}"`,
      });
      // On a read error, pipeline destroys the response, so a partial file does not look complete.
      await pipeline(Readable.from(bytes), response);
    },
  });

  return {
    plan: (ref, request, call) => plan({ ref, request }, call),
    start: (ref, approval, call) => start({ ref, approval }, call),
  };
}

function startEvent({ ref, approval }: Start): AuditEvent {
  const { request, planId, reason, acceptsRisks } = approval;
  return auditEvent('app-repair', 'high', ref, {
    actionType: 'start',
    // Settings can hold whole pages, and the plan's ID covers their values.
    request:
      'settings' in request
        ? { ...request, settings: Object.keys(request.settings) }
        : { ...request },
    planId,
    reason,
    ...(acceptsRisks && { acceptsRisks }),
  });
}

/** Reads the first chunk, so that an unreadable backup gives an error instead of an empty file. */
async function prefetched(
  bytes: AsyncIterable<Uint8Array>,
): Promise<AsyncIterable<Uint8Array>> {
  const rest = bytes[Symbol.asyncIterator]();
  const first = await rest.next();
  return (async function* chunks() {
    if (first.done) return;
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => rest };
  })();
}
