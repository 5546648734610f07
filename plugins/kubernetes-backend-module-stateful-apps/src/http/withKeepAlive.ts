import {
  gatewayErrorBody,
  KEEP_ALIVE_HEADER,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { toGatewayError } from './responses';

/** Below the idle timeout of common proxies, and the 300 s that `fetch` waits for headers. */
export const KEEP_ALIVE_MS = 15_000;

/**
 * Keeps a response alive while `serve` waits for Consul, and ends it. `serve`
 * calls `beginBody` before it writes.
 */
export async function withKeepAlive(
  request: Request,
  response: Response,
  serve: (beginBody: () => void) => Promise<void>,
): Promise<void> {
  response.set({
    'Cache-Control': 'no-store, no-transform',
    'X-Accel-Buffering': 'no',
  });
  let isWaiting = false;
  const timer = setInterval(() => {
    // A proxy stops forwarding a request once it sees the response.
    if (!request.complete) return;
    if (!isWaiting) response.set(KEEP_ALIVE_HEADER, 'true');
    isWaiting = true;
    response.write(' ');
  }, KEEP_ALIVE_MS);
  const endWait = (outcome: object) => {
    clearInterval(timer);
    if (isWaiting) response.write(`${JSON.stringify(outcome)}\n`);
    isWaiting = false;
  };
  try {
    await serve(() => endWait({}));
  } catch (error) {
    if (!isWaiting) throw error;
    endWait(gatewayErrorBody(toGatewayError(error)));
  } finally {
    clearInterval(timer);
  }
  response.end();
}
