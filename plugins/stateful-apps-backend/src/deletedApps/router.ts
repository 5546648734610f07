import { HttpAuthService } from '@backstage/backend-plugin-api';
import express from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { jsonRoutes } from '../lib/apiRoutes';
import { readQuery } from '../lib/http';
import { storedText } from '../lib/schemas';
import { LeftoversService } from './LeftoversService';

const name = storedText.trim().min(1).max(253);

const querySchema = z
  .object({
    cluster: name.optional(),
    namespace: name.toLowerCase().optional(),
    name: name.toLowerCase().optional(),
  })
  .strict();

/** The route that lists the PVCs of deleted StatefulSets. */
export function createLeftoversRouter(options: {
  httpAuth: HttpAuthService;
  leftovers: LeftoversService;
}): express.Router {
  const { httpAuth, leftovers } = options;
  const router = Router();
  const json = jsonRoutes(router, request =>
    httpAuth.credentials(request, { allow: ['user', 'service'] }),
  );
  json('GET /leftover-claims', (request, credentials) =>
    leftovers.list(readQuery(querySchema, request.query), {
      credentials,
      request,
    }),
  );
  return router;
}
