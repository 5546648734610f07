import { HttpAuthService } from '@backstage/backend-plugin-api';
import express from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { jsonRoutes } from '../lib/apiRoutes';
import { readQuery } from '../lib/http';
import { ActivityService } from './ActivityService';

const querySchema = z.strictObject({
  cluster: z.string().trim().max(253).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

/** The route that lists the operations of all apps. */
export function createActivityRouter({
  httpAuth,
  activity,
}: {
  httpAuth: HttpAuthService;
  activity: ActivityService;
}): express.Router {
  const router = Router();
  const json = jsonRoutes(router, request =>
    httpAuth.credentials(request, { allow: ['user', 'service'] }),
  );
  json('GET /activity', (request, credentials) =>
    activity.list(readQuery(querySchema, request.query), {
      credentials,
      request,
    }),
  );
  return router;
}
