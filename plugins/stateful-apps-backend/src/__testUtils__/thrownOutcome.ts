import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/**
 * Returns a gateway error as a member's outcome. Other errors are bugs in the
 * test.
 */
export function thrownOutcome(error: unknown): GatewayError {
  if (error instanceof GatewayError) return error;
  throw error;
}
