import { HttpAuthService } from '@backstage/backend-plugin-api';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import express from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { jsonRoutes } from '../../lib/apiRoutes';
import { appRefFromPath, readQuery } from '../../lib/http';
import { TrendsService } from './TrendsService';

const querySchema = z
  .object({
    range: z
      .string()
      .trim()
      .toLowerCase()
      .pipe(z.enum(['1h', '24h', '7d']))
      .default('1h'),
  })
  .strict();

/** The route of the history lanes and the trend charts. */
export function createTrendsRouter(options: {
  httpAuth: HttpAuthService;
  trends: TrendsService;
}): express.Router {
  const { httpAuth, trends } = options;
  const router = Router();
  const json = jsonRoutes(router, request =>
    httpAuth.credentials(request, { allow: ['user', 'service'] }),
  );
  json(`GET ${APP_PATH}/trends`, (request, credentials) => {
    const { range } = readQuery(querySchema, request.query);
    return trends.get(appRefFromPath(request), range, { credentials, request });
  });
  return router;
}
