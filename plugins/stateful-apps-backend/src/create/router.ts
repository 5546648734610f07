import { HttpAuthService } from '@backstage/backend-plugin-api';
import {
  parseCreateAppRequest,
  readAppSubject,
} from '@stateful-apps/backstage-plugin-common';
import express, { Request, Response } from 'express';
import Router from 'express-promise-router';
import { untilClosed } from '../lib/eventStream';
import { appRefFromPath, readQuery, sendUncached } from '../lib/http';
import { deletionSchema, writeQuerySchema } from '../lib/schemas';
import {
  AppCreationService,
  CreationCall,
  UnparsedAppRequest,
} from './AppCreationService';

/** Pages of HTML are part of a request; a ConfigMap takes no more of them. */
const MAX_BODY = '1mb';

/** The part of the API that creates and deletes apps, for users only. */
export function createCreationRouter(options: {
  httpAuth: HttpAuthService;
  creator: AppCreationService;
}): express.Router {
  const { httpAuth, creator } = options;
  const router = Router();
  const json = express.json({ limit: MAX_BODY });

  async function callOf(
    request: Request,
    response: Response,
  ): Promise<CreationCall> {
    const credentials = await httpAuth.credentials(request, {
      allow: ['user'],
    });
    return { credentials, request, signal: untilClosed(response) };
  }

  router.get('/create/options', async (request, response) => {
    const call = await callOf(request, response);
    sendUncached(response, await creator.createOptions({}, call));
  });

  router.post('/create/preflight', json, async (request, response) => {
    const call = await callOf(request, response);
    sendUncached(
      response,
      await creator.preflight(askedApp(request.body), call),
    );
  });

  router.post('/create', json, async (request, response) => {
    const call = await callOf(request, response);
    const { dryRun } = readQuery(writeQuerySchema, request.query);
    const asked = askedApp(request.body);
    sendUncached(response, await creator.create({ ...asked, dryRun }, call));
  });

  router.post(
    '/apps/:cluster/:namespace/:name/deletion',
    json,
    async (request, response) => {
      const call = await callOf(request, response);
      const ref = appRefFromPath(request);
      const { dryRun } = readQuery(writeQuerySchema, request.query);
      const choices = readQuery(deletionSchema, request.body);
      sendUncached(
        response,
        await creator.delete({ ref, ...choices, dryRun }, call),
      );
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/consul-members',
    async (request, response) => {
      const call = await callOf(request, response);
      const ref = appRefFromPath(request);
      sendUncached(response, await creator.consulMembers(ref, call));
    },
  );

  router.get(
    '/apps/:cluster/:namespace/:name/consul-voters',
    async (request, response) => {
      const call = await callOf(request, response);
      const ref = appRefFromPath(request);
      sendUncached(response, await creator.consulVoters(ref, call));
    },
  );

  return router;
}

function askedApp(body: unknown): UnparsedAppRequest {
  return { ...readAppSubject(body), read: () => parseCreateAppRequest(body) };
}
