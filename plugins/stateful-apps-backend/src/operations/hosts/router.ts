import { HttpAuthService } from '@backstage/backend-plugin-api';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import express from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { jsonRoutes } from '../../lib/apiRoutes';
import { appRefFromPath, readQuery } from '../../lib/http';
import { repairRequestSchema } from '../schemas';
import { HostConfirmer } from './HostConfirmer';

/** More would not fit into the annotation. */
const MAX_HOSTS = 16;

const confirmationSchema = z.strictObject({
  request: repairRequestSchema,
  hosts: z
    .array(
      z
        .string()
        .trim()
        .max(400)
        .regex(/^[^@\s]+@\S+$/, 'must be node@outage, as the plan lists it'),
    )
    .min(1, 'must name a host')
    .max(MAX_HOSTS),
  names: z.array(z.string().trim().toLowerCase().max(253)).max(MAX_HOSTS),
});

/** The route that confirms dead hosts. */
export function createHostRouter(options: {
  httpAuth: HttpAuthService;
  hostConfirmer: HostConfirmer;
}): express.Router {
  const { httpAuth, hostConfirmer } = options;
  const router = Router();
  // A service gets this far, so that the audit log has its refusal.
  const json = jsonRoutes(router, async request => ({
    request,
    credentials: await httpAuth.credentials(request, {
      allow: ['user', 'service'],
    }),
  }));
  json(
    `POST ${APP_PATH}/host-confirmations`,
    (request, call) =>
      hostConfirmer.confirm(
        appRefFromPath(request),
        readQuery(confirmationSchema, request.body),
        call,
      ),
    { maxBody: '32kb' },
  );
  return router;
}
