import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ClusterSettings } from '../../config/clusterSettings';

/** Throws `forbidden` unless namespaces may be created in the cluster, too. */
export function requireCreateNamespaces(
  { create }: ClusterSettings,
  name: string,
): void {
  if (create?.createNamespaces) return;
  throw new GatewayError(
    'forbidden',
    `The namespace '${name}' is not created from here; create it, or set createNamespaces of this cluster in statefulApps.create.clusters.`,
  );
}
