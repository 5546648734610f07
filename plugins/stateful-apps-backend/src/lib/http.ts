import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { InputError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Request } from 'express';
import { z } from 'zod';
import { appRefSchema } from './schemas';

/** Identifies the caller. */
export interface CallOptions {
  credentials: BackstageCredentials;
  /** The HTTP request behind it, for the audit log. */
  request?: Request;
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

/** The app that a path names. */
export function appRefFromPath(request: Request): AppRef {
  return readQuery(appRefSchema, request.params);
}

/** Identifies a caller for per-user limits and caches. */
export function principalKey({ principal }: BackstageCredentials): string {
  return JSON.stringify(principal);
}
