import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { InputError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Request, Response } from 'express';
import { z } from 'zod';
import { appRefSchema } from './schemas';

/**
 * Reads parameters of a request by a schema.
 *
 * @throws InputError that names the parameter and what it must be.
 */
export function readQuery<T>(schema: z.ZodType<T>, input: unknown): T {
  const result = schema.safeParse(input);
  if (result.success) return result.data;
  const text = result.error.issues
    .map(({ path, message }) => `${path.join('.') || 'query'}: ${message}`)
    .join('; ');
  throw new InputError(`Invalid request: ${text}`);
}

/** The app that a path names. */
export function appRefFromPath(request: Request): AppRef {
  return readQuery(appRefSchema, request.params);
}

/** Sends what is true at this moment only. */
export function sendUncached(response: Response, body: object): void {
  response.set('Cache-Control', 'no-store').json(body);
}

/** Tells callers apart who share what a backend bears. */
export function principalKey({ principal }: BackstageCredentials): string {
  return JSON.stringify(principal);
}
