import { AuthService } from '@backstage/backend-plugin-api';
import { InputError, NotAllowedError } from '@backstage/errors';
import {
  AppRef,
  RestoreTest,
  RestoreTestRequest,
  statefulAppsAppReadPermission,
  statefulAppsBackupRehearsePermission,
} from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { Request } from 'express';
import { z } from 'zod';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { auditEvent, readEvent } from '../../auth/audit';
import { callerOf, whyNotGranted } from '../../auth/callers';
import { LogsAccess } from '../../auth/LogsAccess';
import { AppOwners } from '../../auth/owners';
import { requireLossPermissions } from '../../auth/requireLossPermissions';
import { RouteTable } from '../../auth/RouteTable';
import { appOf, appWith, CallOptions, readQuery } from '../../lib/http';
import { RepairSettings } from '../../lib/repairSettings';
import { AppLookup } from '../../status/AppLookup';
import { AppStore } from '../../status/AppStore';
import { listReadable } from './listReadable';
import { RestoreTests } from './RestoreTests';
import { TestTable } from './TestTable';

const TESTS = `${APP_PATH}/restore-tests` as const;

interface Options {
  tests: RestoreTests;
  testTable: Pick<TestTable, 'find'>;
  /** Starts a rehearsal of a Consul backup, by default the newest. */
  rehearse(
    ref: AppRef,
    backupId: string | undefined,
    call: CallOptions,
  ): Promise<{ id: string }>;
  settings: RepairSettings;
  apps: AppLookup;
  store: AppStore;
  owners: AppOwners;
  authorizer: AppAuthorizer;
  auth: AuthService;
  isPolicyAsked: boolean;
}

const testPath = z.object({
  id: z.string().regex(/^[\w-]{1,64}$/, 'must be the ID of a restore test'),
});

const startBody = z
  .strictObject({
    snapshot: z
      .string()
      .trim()
      .regex(/^[\w.-]{1,253}$/, 'must name a set, a VolumeSnapshot or a backup')
      .optional(),
    ordinal: z.number().int().min(0).max(2_147_483_647).optional(),
  })
  .default({});

const listQuery = z.strictObject({
  since: z
    .union(
      [z.iso.date(), z.iso.datetime({ offset: true })],
      'must be a date or a timestamp, such as 2026-01-31',
    )
    .transform(text => new Date(text).toISOString())
    .optional(),
  limit: z.coerce.number().int().min(1).max(500).default(100),
  cursor: z.string().max(400).optional(),
});

const testOf = (request: Request) => appWith(request, 'params', testPath);

async function start(
  { tests, apps, rehearse }: Options,
  { ref, request }: { ref: AppRef; request: RestoreTestRequest },
  call: CallOptions,
): Promise<RestoreTest> {
  if (apps.record(ref).view.kind !== 'consul')
    return tests.start(ref, request, callerOf(call.credentials));
  if (request.ordinal !== undefined)
    throw new InputError(
      'A Consul backup has the data of all servers. Omit `ordinal`.',
    );
  const { id } = await rehearse(ref, request.snapshot, call);
  return tests.get(ref, id);
}

/** The routes of restore tests. */
export function addRestoreTestRoutes(
  routes: RouteTable,
  options: Options,
): void {
  const { tests, testTable, authorizer } = options;

  /** Owning an app gives no access to a test of an earlier one of its name. */
  const requireOnTest =
    (refusalOf: LogsAccess['refusalOf']) =>
    async (
      { ref, id }: { ref: AppRef; id: string },
      { credentials }: CallOptions,
    ) => {
      const found = await testTable.find(ref, id);
      // The first refusal does not depend on whether the test exists.
      const refusal =
        (await refusalOf(ref, credentials)) ??
        (await refusalOf(ref, credentials, found?.test.appUid));
      if (refusal) throw new NotAllowedError(refusal);
    };
  const requireRead = requireOnTest((...asked) =>
    authorizer.refusalOf(statefulAppsAppReadPermission, ...asked),
  );
  const logs = new LogsAccess(options);

  routes.forAllCallers('GET /restore-tests', {
    read: request => readQuery(listQuery, request.query),
    audit: () => readEvent('restore-tests'),
    authorize: authorizer.readableApps,
    serve: (query, _, mayRead) => listReadable(options, query, mayRead),
  });

  routes.forAllCallers(`GET ${TESTS}`, {
    read: request => appWith(request, 'query', listQuery),
    audit: ({ ref }) => readEvent('restore-tests', ref),
    async authorize(input, call) {
      await authorizer.requireRead(input, call);
      return authorizer.readableApps(input, call);
    },
    serve: (query, _, mayRead) => listReadable(options, query, mayRead),
  });

  routes.forAllCallers(`POST ${TESTS}`, {
    maxBody: '1kb',
    read: request => ({
      ...appOf(request),
      request: readQuery(startBody, request.body),
    }),
    audit: ({ ref, request }) =>
      auditEvent('app-backup', 'high', ref, { actionType: 'test', ...request }),
    async authorize({ ref }, { credentials }) {
      const permission = statefulAppsBackupRehearsePermission;
      const refusal = whyNotGranted(permission.name, credentials);
      if (refusal) throw new NotAllowedError(refusal);
      await authorizer.require(permission, ref, credentials);
    },
    serve: (input, call) => start(options, input, call),
    outcome: ({ id, copy }) => ({ meta: { test: id, copy } }),
    status: 202,
  });

  routes.forAllCallers(`GET ${TESTS}/{id}`, {
    read: testOf,
    audit: ({ ref, id }) => readEvent('restore-test', ref, { test: id }),
    authorize: requireRead,
    serve: ({ ref, id }) => tests.get(ref, id),
  });

  routes.forAllCallers(`GET ${TESTS}/{id}/log`, {
    read: testOf,
    audit: ({ ref, id }) =>
      readEvent('restore-test-log', ref, { test: id }, 'medium'),
    authorize: requireOnTest((...asked) => logs.refusalOf(...asked)),
    serve: async ({ ref, id }) => ({ log: await tests.log(ref, id) }),
  });

  // A service gets this far, so that the audit log has its refusal.
  routes.forAllCallers(`POST ${TESTS}/{id}/accept`, {
    read: testOf,
    audit: ({ ref, id }) =>
      auditEvent('app-backup', 'high', ref, {
        actionType: 'accept-test',
        test: id,
      }),
    async authorize(input, call) {
      await requireLossPermissions(options, input.ref, call);
      await requireRead(input, call);
    },
    serve: ({ ref, id }, call) =>
      tests.accept(ref, id, callerOf(call.credentials)),
  });
}
