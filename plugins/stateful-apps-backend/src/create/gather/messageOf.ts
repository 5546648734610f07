import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/**
 * Why the cluster did not answer.
 *
 * @throws what did not come from the cluster.
 */
export function clusterErrorMessage(error: unknown): string {
  if (error instanceof GatewayError) return error.message;
  throw error;
}
