import { resolvePackagePath } from '@backstage/backend-plugin-api';
import express from 'express';
import Router from 'express-promise-router';
import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';

/** Serves the specification where Backstage's tools look for it. */
export function createSchemaRouter(): express.Router {
  let spec: unknown;
  return Router().get('/openapi.json', async (_request, response) => {
    spec ??= parse(
      await readFile(
        resolvePackagePath(
          '@stateful-apps/backstage-plugin-backend',
          'src/schema/generated/openapi.yaml',
        ),
        'utf8',
      ),
    );
    response.json(spec);
  });
}
