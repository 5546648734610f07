import {
  AuthenticationStrategy,
  ClusterDetails,
} from '@backstage/plugin-kubernetes-node';
import { authProviderOf } from './authProviderOf';

/** Providers whose credential is a token that the user's browser sends along. */
const CLIENT_SIDE: ReadonlySet<string> = new Set(['aks', 'google', 'oidc']);

export const READ_TOKEN_ADVICE =
  'Apply docs/rbac/read.yaml and set statefulApps.clusters[].read.serviceAccountToken for this cluster. Keep its authProvider.';

/**
 * Why the cluster of one name cannot be watched, in one sentence that ends with
 * what to change; undefined if it can. A watch outlives every user's visit, so
 * it needs a credential of the server's own. That is configured by name: where
 * several clusters have the same, it could go to the wrong one.
 */
export function unwatchableReason(
  [cluster, ...others]: readonly ClusterDetails[],
  strategies: { [provider: string]: AuthenticationStrategy },
  hasReadToken: boolean,
): string | undefined {
  if (others.length > 0) {
    return `plugin-kubernetes has ${
      others.length + 1
    } clusters of this name, and a credential could go to the wrong one; give each a name of its own in kubernetes.clusterLocatorMethods or the catalog.`;
  }
  if (hasReadToken) return undefined;
  const provider = authProviderOf(cluster);
  if (!strategies[provider]) {
    return `plugin-kubernetes has no strategy for this cluster's auth provider '${provider}'; correct authProvider in its configuration.`;
  }
  if (CLIENT_SIDE.has(provider)) {
    return `The Kubernetes plugin reads this cluster with each user's own '${provider}' token, which cannot keep a watch open. ${READ_TOKEN_ADVICE}`;
  }
  return undefined;
}
