import { HttpAuthService } from '@backstage/backend-plugin-api';
import express from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { appRefFromPath, readQuery } from '../lib/http';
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
  router.get(
    '/apps/:cluster/:namespace/:name/trends',
    async (request, response) => {
      const credentials = await httpAuth.credentials(request, {
        allow: ['user', 'service'],
      });
      const { range } = readQuery(querySchema, request.query);
      const caller = { credentials, request };
      const view = await trends.get(appRefFromPath(request), range, caller);
      // `response.json` indents in development, with one line for each sample.
      response
        .set('Cache-Control', 'no-store')
        .type('json')
        .send(JSON.stringify(view));
    },
  );
  return router;
}
