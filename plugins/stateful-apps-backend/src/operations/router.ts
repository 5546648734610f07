import { HttpAuthService } from '@backstage/backend-plugin-api';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import express, { Request } from 'express';
import Router from 'express-promise-router';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { addRoute, jsonRoutes } from '../lib/apiRoutes';
import { appRefFromPath, queryWithKeys, readQuery } from '../lib/http';
import { RepairCall, RepairService } from './RepairService';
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

/** The routes that plan and run repairs, for users only. */
export function createRepairRouter(options: {
  httpAuth: HttpAuthService;
  repairer: RepairService;
}): express.Router {
  const { httpAuth, repairer } = options;
  const router = Router();

  async function callOf(request: Request): Promise<RepairCall> {
    const credentials = await httpAuth.credentials(request, {
      allow: ['user', 'service'],
    });
    return { credentials, request };
  }

  const json = jsonRoutes(router, callOf);

  json(`GET ${APP_PATH}/repair-plan`, (request, call) => {
    const repair = readQuery(repairQuerySchema, queryWithKeys(request));
    return repairer.plan(appRefFromPath(request), repair, call);
  });

  json(
    `POST ${APP_PATH}/repair-plan`,
    (request, call) =>
      repairer.plan(
        appRefFromPath(request),
        readQuery(repairRequestSchema, request.body),
        call,
      ),
    { maxBody: MAX_BODY },
  );

  json(`GET ${APP_PATH}/repairs`, (request, call) =>
    repairer.list(
      appRefFromPath(request),
      call,
      readQuery(pageSchema, request.query).cursor,
    ),
  );

  json(
    `POST ${APP_PATH}/repairs`,
    (request, call) => {
      const approval = readQuery(approvalSchema, request.body);
      return repairer.start(appRefFromPath(request), approval, call);
    },
    { status: 202, maxBody: MAX_BODY },
  );

  json(`GET ${REPAIR}`, (request, call) =>
    repairer.get(appRefFromPath(request), idOf(request), call),
  );

  json(
    `POST ${REPAIR}/cancel`,
    (request, call) =>
      repairer.cancel(appRefFromPath(request), idOf(request), call),
    { status: 202 },
  );

  json(`GET ${REPAIR}/backups`, (request, call) =>
    repairer.listBackups(appRefFromPath(request), idOf(request), call),
  );

  addRoute(
    router,
    `GET ${REPAIR}/backups/{file}`,
    async (request, response) => {
      const call = await callOf(request);
      const { id, file } = readQuery(backupSchema, request.params);
      const bytes = await prefetched(
        await repairer.readBackup(appRefFromPath(request), id, file, call),
      );
      response.type('application/octet-stream').set({
        'Cache-Control': 'no-store',
        'Content-Disposition': `attachment; filename="${file}"`,
      });
      // On a read error, pipeline destroys the response, so a partial file does not look complete.
      await pipeline(Readable.from(bytes), response);
    },
  );

  return router;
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

function idOf(request: Request): string {
  return readQuery(repairIdSchema, request.params).id;
}
