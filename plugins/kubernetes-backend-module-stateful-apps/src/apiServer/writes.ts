import {
  GatewayError,
  outcomeUnknown,
} from '@stateful-apps/backstage-plugin-node';
import { ApiServerClient, UpstreamRequest } from './ApiServerClient';
import { parseJson, readBody } from './body';

/**
 * Runs a change without retrying, and marks errors after which its outcome is
 * unknown.
 */
export async function changeOnce<T>(change: () => Promise<T>): Promise<T> {
  try {
    return await change();
  } catch (error) {
    throw error instanceof GatewayError ? outcomeUnknown(error) : error;
  }
}

const MAX_BYTES = 4 * 1024 * 1024;

/** Sends a write with `changeOnce`, and parses the response. Only a write that was refused with 429 is sent again. */
export function sendWrite(
  client: ApiServerClient,
  request: UpstreamRequest & { method: 'PATCH' | 'DELETE' | 'POST' },
): Promise<unknown> {
  return changeOnce(() =>
    client.request(request, async response =>
      parseJson(await readBody(response, MAX_BYTES)),
    ),
  );
}
