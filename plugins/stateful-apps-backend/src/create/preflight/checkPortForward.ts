import { CreateAppRequest } from '@stateful-apps/backstage-plugin-common';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { PreflightFacts } from '@stateful-apps/engine/create';
import { CreateSettings, missingAclToken } from '../settings';
import { clusterErrorMessage } from './clusterReads';

/** The gateway sends a token, or verifies a server, only through a port-forward. */
export async function checkPortForward(
  { ref, options }: CreateAppRequest,
  sources: {
    gateway: CreateGateway;
    settings: CreateSettings;
    signal?: AbortSignal;
  },
): Promise<PreflightFacts['portForward']> {
  const { gateway, settings, signal } = sources;
  const isSecured = options.kind === 'consul' && (options.tls || options.acls);
  // Without the app's Secrets or an entry's token, probes use `pods/proxy`.
  if (!isSecured || missingAclToken(settings, ref) || !gateway.mayPortForward)
    return undefined;
  try {
    const isAllowed = await gateway.mayPortForward(ref, { signal });
    return { state: isAllowed ? 'allowed' : 'denied' };
  } catch (error) {
    return { state: 'unknown', message: clusterErrorMessage(error) };
  }
}
