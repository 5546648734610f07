import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { asTimeoutError } from './timeoutOf';

/** An answer that began and did not end. */
export function truncatedResponseError(error: unknown): GatewayError {
  if (error instanceof GatewayError) return error;
  return (
    asTimeoutError(error) ??
    new GatewayError(
      'unreachable',
      'The connection to the API server broke off.',
      { cause: error },
    )
  );
}
