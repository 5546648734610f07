import { HttpAuthService } from '@backstage/backend-plugin-api';
import {
  APP_PATH,
  parseCreateAppRequest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { readAppSubject } from '@stateful-apps/engine/create';
import express, { Request, Response } from 'express';
import Router from 'express-promise-router';
import { jsonRoutes } from '../lib/apiRoutes';
import { untilClosed } from '../lib/eventStream';
import { appRefFromPath, readQuery } from '../lib/http';
import { deletionSchema, writeQuerySchema } from '../lib/schemas';
import {
  AppCreationService,
  CreationCall,
  UnparsedAppRequest,
} from './AppCreationService';

/** A request can contain HTML pages, and a ConfigMap holds at most 1 MiB. */
const MAX_BODY = '1mb';

/** The routes that create and delete apps, for users only. */
export function createCreationRouter(options: {
  httpAuth: HttpAuthService;
  creator: AppCreationService;
}): express.Router {
  const { httpAuth, creator } = options;
  const router = Router();

  async function callOf(
    request: Request,
    response: Response,
  ): Promise<CreationCall> {
    const credentials = await httpAuth.credentials(request, {
      allow: ['user'],
    });
    return { credentials, request, signal: untilClosed(response) };
  }

  const json = jsonRoutes(router, callOf);

  json('GET /create/options', (_, call) => creator.createOptions({}, call));

  json(
    'POST /create/preflight',
    (request, call) => creator.preflight(readAppRequest(request.body), call),
    { maxBody: MAX_BODY },
  );

  json(
    'POST /create',
    (request, call) => {
      const { dryRun } = readQuery(writeQuerySchema, request.query);
      return creator.create({ ...readAppRequest(request.body), dryRun }, call);
    },
    { maxBody: MAX_BODY },
  );

  json(
    `POST ${APP_PATH}/deletion`,
    (request, call) => {
      const ref = appRefFromPath(request);
      const { dryRun } = readQuery(writeQuerySchema, request.query);
      const choices = readQuery(deletionSchema, request.body);
      return creator.delete({ ref, ...choices, dryRun }, call);
    },
    { maxBody: MAX_BODY },
  );

  json(`GET ${APP_PATH}/consul-members`, (request, call) =>
    creator.consulMembers(appRefFromPath(request), call),
  );

  json(`GET ${APP_PATH}/consul-voters`, (request, call) =>
    creator.consulVoters(appRefFromPath(request), call),
  );

  return router;
}

function readAppRequest(body: unknown): UnparsedAppRequest {
  return { ...readAppSubject(body), read: () => parseCreateAppRequest(body) };
}
