import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { InputError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Request, Response } from 'express';
import { z } from 'zod';
import { appRefSchema } from './schemas';

/** Identifies the caller. */
export interface CallOptions {
  credentials: BackstageCredentials;
  /** The HTTP request behind it, for the audit log. */
  request?: Request;
  /** Aborted when the caller disconnects. A write in flight is awaited. */
  signal?: AbortSignal;
}

/**
 * Validates request parameters.
 *
 * @throws InputError that names the parameter and the expected value.
 */
export function readQuery<T>(schema: z.ZodType<T>, input: unknown): T {
  const result = schema.safeParse(input);
  if (result.success) return result.data;
  const text = result.error.issues
    .map(({ path, message }) => `${path.join('.') || 'query'}: ${message}`)
    .join('; ');
  throw new InputError(`Invalid request: ${text}`);
}

/** The query, with the repeated parameter `key` as `keys`. Express would turn a long list into an object. */
export function queryWithKeys(request: Request): object {
  const { key, ...query } = request.query;
  if (key === undefined) return query;
  const { searchParams } = new URL(request.url, 'http://localhost');
  return { ...query, keys: searchParams.getAll('key') };
}

/** The app that a request's path names. */
export function appOf(request: Request): { ref: AppRef } {
  return { ref: readQuery(appRefSchema, request.params) };
}

/** Reads the path's app, and the fields of one more part of the request. */
export function appWith<T>(
  request: Request,
  part: 'query' | 'params' | 'body',
  schema: z.ZodType<T>,
) {
  return { ...readQuery(schema, request[part]), ...appOf(request) };
}

/** Sends compact JSON. `response.json` indents in development, which doubles the size. */
export function sendJson<T>(
  response: Response<T>,
  body: NoInfer<T>,
  {
    status = 200,
    cache = 'no-store',
  }: { status?: number; cache?: string } = {},
): void {
  response.status(status).set('Cache-Control', cache).type('json');
  (response as Response).send(JSON.stringify(body));
}

/** Identifies a caller for per-user limits and caches. */
export function principalKey({ principal }: BackstageCredentials): string {
  return JSON.stringify(principal);
}
