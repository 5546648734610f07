import { toError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { namesSetting } from '../lib/config';

/** What keeps a log from being read, and what to do where that is known. The same for every container, where it is the same cause. */
export function logErrorMessage(
  error: unknown,
  { cluster, namespace }: AppRef,
): string {
  const { message } = toError(error);
  if (!(error instanceof GatewayError) || namesSetting(message)) return message;
  switch (error.reason) {
    case 'forbidden':
      return `The credential for cluster ${cluster} may not get pods/log in namespace ${namespace}. Grant it the probe role there.`;
    case 'unauthorized':
      return `Cluster ${cluster} rejects the credential (401). Renew the token of statefulApps.clusters[].probe for this cluster or, where it has none, the credential that plugin-kubernetes has for the cluster.`;
    default:
      return message;
  }
}
