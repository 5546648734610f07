import { InputError } from '@backstage/errors';
import { BackupView } from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { Request, Response } from 'express';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { auditEvent, readEvent } from '../auth/audit';
import { RouteTable } from '../auth/RouteTable';
import { appOf, appWith, queryWithKeys, readQuery } from '../lib/http';
import { BackupPermissions } from './service/BackupPermissions';

const BACKUPS = `${APP_PATH}/backups` as const;

const flag = z
  .string()
  .trim()
  .toLowerCase()
  .pipe(z.enum(['true', 'false'], 'must be true or false'))
  .transform(text => text === 'true')
  .optional();

const backupId = z.object({
  id: z
    .string()
    .trim()
    .regex(/^[\w-]{1,64}$/, 'must be the ID of a backup'),
});
const runPath = z.object({ runId: z.guid('must be the ID of a backup run') });
const listQuery = z.object({ deleted: flag });
const createQuery = z.object({ wait: flag });
const diffQuery = z.object({
  prefix: z.string().max(2048).optional(),
  keys: z.array(z.string().min(1).max(2048)).max(100).optional(),
  values: flag,
});

const backupOf = (request: Request) => appWith(request, 'params', backupId);

/** The backups API. `BackupRunner` audits the backups themselves. */
export function addBackupRoutes(
  routes: RouteTable,
  permissions: BackupPermissions,
): void {
  routes.forAllCallers(`GET ${BACKUPS}`, {
    read: request => appWith(request, 'query', listQuery),
    audit: ({ ref }) => readEvent('backups', ref),
    authorize: permissions.requireList,
    serve: async ({ ref, deleted }, call, { service, denied, disabled }) => {
      if (service)
        return { ...(await service.list(ref, { ...call, deleted })), denied };
      const status = { state: 'none' as const };
      return { items: [], runs: [], status, warnings: [], disabled, denied };
    },
  });

  routes.forAllCallers(`POST ${BACKUPS}`, {
    read: request => appWith(request, 'query', createQuery),
    audit: ({ ref }) =>
      auditEvent('app-backup', 'medium', ref, { actionType: 'create' }),
    authorize: permissions.check('create'),
    serve: ({ ref, wait }, call, service) =>
      service.create(ref, { wait }, call),
    outcome: ({ id }) => ({ meta: { run: id } }),
    status: 202,
  });

  routes.forAllCallers(`GET ${BACKUPS}/runs/{runId}`, {
    read: request => appWith(request, 'params', runPath),
    audit: ({ ref, runId }) => readEvent('backup-run', ref, { run: runId }),
    authorize: permissions.requireRead,
    serve: ({ ref, runId }, _, service) => service.getRun(ref, runId),
  });

  routes.forUsers(`POST ${BACKUPS}/upload`, {
    read: request => ({ file: readUpload(request), ...appOf(request) }),
    audit: ({ ref }) =>
      auditEvent('app-backup', 'medium', ref, { actionType: 'upload' }),
    authorize: permissions.check('upload'),
    serve: ({ ref, file }, call, service) => service.upload(ref, file, call),
    outcome: ({ id, snapshot }) => ({
      meta: { backup: id, sha256: snapshot.sha256 },
    }),
    status: 201,
  });

  routes.forUsers(`GET ${BACKUPS}/{id}/download`, {
    read: (request, response) => ({ ...backupOf(request), response }),
    audit: ({ ref, id }) =>
      auditEvent('app-backup', 'high', ref, {
        actionType: 'download',
        backup: id,
      }),
    authorize: permissions.check('download'),
    // The audit event must show whether the whole file was sent.
    serve: async ({ ref, id, response }, call, service) => {
      const { backup, bytes } = await service.download(ref, id, call);
      await sendSnapshot(response, backup, bytes);
    },
    send: (_, run) => run(),
  });

  routes.forUsers(`GET ${BACKUPS}/{id}/diff`, {
    read: request => ({
      ...backupOf(request),
      ...readQuery(diffQuery, queryWithKeys(request)),
    }),
    audit: ({ ref, id, prefix, values = false }) =>
      auditEvent('app-backup', values ? 'high' : 'medium', ref, {
        actionType: 'diff',
        backup: id,
        prefix,
        values,
      }),
    authorize: permissions.requireDiff,
    serve: ({ ref, id, ...query }, call, service) =>
      service.diff(ref, id, query, call),
  });

  routes.forAllCallers(`POST ${BACKUPS}/{id}/rehearsals`, {
    read: backupOf,
    audit: ({ ref, id }) =>
      auditEvent('app-backup', 'high', ref, {
        actionType: 'rehearse',
        backup: id,
      }),
    authorize: permissions.check('rehearse'),
    serve: ({ ref, id }, call, service) => service.rehearse(ref, id, call),
    outcome: ({ id }) => ({ meta: { rehearsal: id } }),
    status: 202,
  });
}

function readUpload(request: Request) {
  if (request.is('multipart')) {
    throw new InputError(
      'Send the snapshot as the request body, not as a form. With curl, use --data-binary @<file>.',
    );
  }
  return {
    // Destroying the request would also drop the error response.
    bytes: request.iterator({ destroyOnReturn: false }),
    length: Number(request.headers['content-length'] ?? 0),
  };
}

/**
 * A file that cannot be read at all gives an error response. A failure later
 * destroys the connection short of `Content-Length`, so no client takes the
 * partial file for a complete one.
 */
async function sendSnapshot(
  response: Response,
  { app, id, snapshot }: BackupView,
  bytes: AsyncIterable<Uint8Array>,
): Promise<void> {
  const rest = bytes[Symbol.asyncIterator]();
  const first = await rest.next();
  response.attachment(`${app.name}-${id}.snap`).set({
    'Content-Type': 'application/octet-stream',
    'Content-Length': String(snapshot.bytes),
    'Cache-Control': 'no-store, no-transform',
  });
  try {
    await pipeline(async function* chunks() {
      if (first.done) return;
      yield first.value;
      yield* { [Symbol.asyncIterator]: () => rest };
    }, response);
  } finally {
    await rest.return?.();
  }
}
