import { HttpAuthService } from '@backstage/backend-plugin-api';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import express, { Request } from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { appRefFromPath, readQuery, sendUncached } from '../lib/http';
import { RepairCall, RepairService } from './RepairService';
import { approvalSchema, repairQuerySchema } from './schemas';

const MAX_BODY = '16kb';

const repairIdSchema = z.object({
  id: z.guid('must be the id of a repair'),
});

const backupSchema = repairIdSchema.extend({
  file: z
    .string()
    .max(300)
    .regex(/^[a-z0-9][a-z0-9.-]*$/, 'must be the name of a saved file'),
});

const APP = '/apps/:cluster/:namespace/:name';

/** The part of the API that plans repairs and carries them out, for users only. */
export function createRepairRouter(options: {
  httpAuth: HttpAuthService;
  repairer: RepairService;
}): express.Router {
  const { httpAuth, repairer } = options;
  const router = Router();

  async function callOf(request: Request): Promise<RepairCall> {
    const credentials = await httpAuth.credentials(request, {
      allow: ['user'],
    });
    return { credentials, request };
  }

  router.get(`${APP}/repair-plan`, async (request, response) => {
    const call = await callOf(request);
    const asked = readQuery(repairQuerySchema, planQueryOf(request));
    sendUncached(
      response,
      await repairer.plan(appRefFromPath(request), asked, call),
    );
  });

  router.get(`${APP}/repairs`, async (request, response) => {
    const call = await callOf(request);
    sendUncached(response, await repairer.list(appRefFromPath(request), call));
  });

  router.post(
    `${APP}/repairs`,
    express.json({ limit: MAX_BODY }),
    async (request, response) => {
      const call = await callOf(request);
      const approval = readQuery(approvalSchema, request.body);
      const run = await repairer.start(appRefFromPath(request), approval, call);
      sendUncached(response.status(202), run);
    },
  );

  router.get(`${APP}/repairs/:id`, async (request, response) => {
    const call = await callOf(request);
    sendUncached(
      response,
      await repairer.get(appRefFromPath(request), idOf(request), call),
    );
  });

  router.post(`${APP}/repairs/:id/cancel`, async (request, response) => {
    const call = await callOf(request);
    const run = await repairer.cancel(
      appRefFromPath(request),
      idOf(request),
      call,
    );
    sendUncached(response.status(202), run);
  });

  router.get(`${APP}/repairs/:id/backups`, async (request, response) => {
    const call = await callOf(request);
    sendUncached(
      response,
      await repairer.listBackups(appRefFromPath(request), idOf(request), call),
    );
  });

  router.get(`${APP}/repairs/:id/backups/:file`, async (request, response) => {
    const call = await callOf(request);
    const { id, file } = readQuery(backupSchema, request.params);
    const bytes = await begun(
      await repairer.readBackup(appRefFromPath(request), id, file, call),
    );
    response.type('application/octet-stream').set({
      'Cache-Control': 'no-store',
      'Content-Disposition': `attachment; filename="${file}"`,
    });
    // One that breaks off in the middle must not look whole.
    await pipeline(Readable.from(bytes), response);
  });

  return router;
}

/** Reads the first piece: what cannot be read at all is an error, and no empty file. */
async function begun(
  bytes: AsyncIterable<Uint8Array>,
): Promise<AsyncIterable<Uint8Array>> {
  const rest = bytes[Symbol.asyncIterator]();
  const first = await rest.next();
  return (async function* whole() {
    if (first.done) return;
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => rest };
  })();
}

/** Collects the repeated parameter `key`. Express would turn a long list into an object. */
function planQueryOf(request: Request): object {
  const { key, ...query } = request.query;
  if (key === undefined) return query;
  const { searchParams } = new URL(request.url, 'http://localhost');
  return { ...query, keys: searchParams.getAll('key') };
}

function idOf(request: Request): string {
  return readQuery(repairIdSchema, request.params).id;
}
