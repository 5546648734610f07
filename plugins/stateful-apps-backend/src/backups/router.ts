import { HttpAuthService } from '@backstage/backend-plugin-api';
import { InputError } from '@backstage/errors';
import { BackupView } from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import express, { Request, Response } from 'express';
import Router from 'express-promise-router';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { addRoute, jsonRoutes, sendJson } from '../lib/apiRoutes';
import { appRefFromPath, queryWithKeys, readQuery } from '../lib/http';
import { BackupCall, BackupService } from './service/BackupService';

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
const runId = z.object({ runId: z.guid('must be the ID of a backup run') });
const listQuery = z.object({ deleted: flag });
const createQuery = z.object({ wait: flag });
const diffQuery = z.object({
  prefix: z.string().max(2048).optional(),
  keys: z.array(z.string().min(1).max(2048)).max(100).optional(),
  values: flag,
});

/** The backups API. */
export function createBackupRouter(options: {
  httpAuth: HttpAuthService;
  service: BackupService;
}): express.Router {
  const { httpAuth, service } = options;
  const router = Router();

  async function callOf(
    request: Request,
    response: Response,
    allow: Array<'user' | 'service'> = ['user'],
  ): Promise<BackupCall> {
    const closed = new AbortController();
    response.once('close', () => closed.abort());
    const credentials = await httpAuth.credentials(request, { allow });
    return { credentials, request, signal: closed.signal };
  }

  const forUsers = jsonRoutes(router, callOf);
  const forUsersAndServices = jsonRoutes(router, (request, response) =>
    callOf(request, response, ['user', 'service']),
  );

  forUsersAndServices(`GET ${BACKUPS}`, (request, call) =>
    service.list(appRefFromPath(request), {
      ...call,
      ...readQuery(listQuery, request.query),
    }),
  );

  forUsersAndServices(
    `POST ${BACKUPS}`,
    (request, call) => {
      const query = readQuery(createQuery, request.query);
      return service.create(appRefFromPath(request), query, call);
    },
    { status: 202 },
  );

  forUsersAndServices(`GET ${BACKUPS}/runs/{runId}`, (request, call) => {
    const id = readQuery(runId, request.params).runId;
    return service.getRun(appRefFromPath(request), id, call);
  });

  addRoute(router, `POST ${BACKUPS}/upload`, async (request, response) => {
    try {
      const call = await callOf(request, response);
      if (request.is('multipart')) {
        throw new InputError(
          'Send the snapshot as the request body, not as a form. With curl, use --data-binary @<file>.',
        );
      }
      const file = {
        // Destroying the request would also drop the error response.
        bytes: request.iterator({ destroyOnReturn: false }),
        length: Number(request.headers['content-length'] ?? 0),
      };
      const backup = await service.upload(appRefFromPath(request), file, call);
      sendJson(response.status(201).set('Cache-Control', 'no-store'), backup);
    } finally {
      // Browsers read a response only after they have sent the whole body.
      request.resume();
    }
  });

  addRoute(
    router,
    `GET ${BACKUPS}/{id}/download`,
    async (request, response) => {
      const call = await callOf(request, response);
      const { id } = readQuery(backupId, request.params);
      await service.download(
        appRefFromPath(request),
        id,
        (backup, bytes) => sendSnapshot(response, backup, bytes),
        call,
      );
    },
  );

  forUsers(`GET ${BACKUPS}/{id}/diff`, (request, call) => {
    const { id } = readQuery(backupId, request.params);
    const query = readQuery(diffQuery, queryWithKeys(request));
    return service.diff(appRefFromPath(request), id, query, call);
  });

  forUsersAndServices(
    `POST ${BACKUPS}/{id}/rehearsals`,
    (request, call) => {
      const { id } = readQuery(backupId, request.params);
      return service.rehearse(appRefFromPath(request), id, call);
    },
    { status: 202 },
  );

  return router;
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
