import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { IncomingMessage } from 'node:http';
import { errorFromStatus, FailureContext } from '../apiServer/errors';
import { readBody } from '../apiServer/body';

/** Bytes of a failure's body that are looked at. */
const MAX_BODY = 64 * 1024;

/** As `errorFromStatus`, after reading the body. */
export async function errorFromResponse(
  response: IncomingMessage,
  context: FailureContext,
): Promise<GatewayError> {
  // A body that breaks off or is too long has no words for us; the status stands.
  const body = await readBody(response, MAX_BODY).catch(() => Buffer.alloc(0));
  return errorFromStatus(response, body, context);
}
