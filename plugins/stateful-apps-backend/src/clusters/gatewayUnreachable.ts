import { isError, toError } from '@backstage/errors';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { asTimeoutError } from './timeoutOf';

/** A request that the gateway did not answer at all; `isLong` if it may take minutes to send. */
export function gatewayUnreachableError(
  error: unknown,
  isLong: boolean,
): GatewayError {
  const { cause, message } = toError(error);
  const detail = isError(cause) ? cause.message : message;
  // Its 408 is often lost with the connection.
  const limit = isLong
    ? ', and that its backend.server.requestTimeout is long enough for the data'
    : '';
  return (
    asTimeoutError(error) ??
    new GatewayError(
      'gateway-missing',
      `plugin-kubernetes cannot be reached (${detail}); check that its backend runs and that discovery knows its address${limit}.`,
      { cause: error },
    )
  );
}
