import { InputError, toError } from '@backstage/errors';
import {
  GatewayError,
  gatewayErrorBody,
  GatewayErrorReason,
} from '@stateful-apps/backstage-plugin-node';
import { Response } from 'express';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

/** Converts any error to one that the gateway's client understands. */
export function toGatewayError(error: unknown): GatewayError {
  if (error instanceof GatewayError) return error;
  const { message } = toError(error);
  return error instanceof InputError
    ? new GatewayError('malformed', message)
    : new GatewayError('server-error', `The gateway failed: ${message}`);
}

/** Status of the gateway's own answer. The API server's is in the body. */
const STATUS: Readonly<Record<GatewayErrorReason, number>> = {
  unauthorized: 502,
  forbidden: 403,
  'not-found': 404,
  gone: 410,
  throttled: 429,
  timeout: 504,
  'too-large': 502,
  unreachable: 502,
  untrusted: 502,
  'gateway-missing': 502,
  unreadable: 502,
  'server-error': 502,
  conflict: 409,
  invalid: 422,
  malformed: 502,
};

/** Sends an error, or aborts the response if it has already started. */
export function sendFailure(response: Response, error: unknown): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const failure = toGatewayError(error);
  const { reason, retryAfterMs } = failure;
  if (retryAfterMs !== undefined) {
    response.set('Retry-After', String(Math.ceil(retryAfterMs / 1000)));
  }
  response
    .status(error instanceof InputError ? 400 : STATUS[reason])
    .type('json')
    .json(gatewayErrorBody(failure));
}

/**
 * Streams lines as they arrive. The headers disable compression and proxy
 * buffering, which would hold lines back.
 */
export async function sendLines(
  response: Response,
  upstream: Readable,
  contentType: string,
): Promise<void> {
  response.status(200).set({
    'Content-Type': contentType,
    'Cache-Control': 'no-store, no-transform',
    'X-Accel-Buffering': 'no',
  });
  response.flushHeaders();
  await pipeline(upstream, response);
}
