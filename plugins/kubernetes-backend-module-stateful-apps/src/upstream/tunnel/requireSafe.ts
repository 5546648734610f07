import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Connection } from '../../apiServer/connection';
import { isTlsVerified } from '../isVerified';
import { TunnelEndpoints } from '../../consul/tunnel/explainFailure';

/**
 * Without TLS to the server itself, a token is as safe as the way to the API
 * server. Throws `untrusted` where that one may be listened to.
 */
export function requireSecureTransport(
  connection: Connection,
  { pod, at }: TunnelEndpoints,
): void {
  if (isTlsVerified(connection)) return;
  throw new GatewayError(
    'untrusted',
    `${pod} has no TLS, and neither is the API server's certificate checked, so that the token of ${at} is not sent. Set caData of this cluster, and not skipTLSVerify.`,
  );
}
