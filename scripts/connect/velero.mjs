const DEFAULT_NAMESPACE = 'velero';

/** The namespace in which a cluster's Velero is read, as a list. */
export const veleroNamespacesOf = ({ features, veleroNamespace }) =>
  features.includes('velero') ? [veleroNamespace ?? DEFAULT_NAMESPACE] : [];

/** Whether a cluster has a feature that changes something. `velero` only reads. */
export const hasWrites = ({ features }) => features.some(it => it !== 'velero');

/** The section `statefulApps.velero`, unless its default applies. */
export function veleroSection(clusters) {
  const namespaces = [...new Set(clusters.flatMap(veleroNamespacesOf))];
  return namespaces.some(it => it !== DEFAULT_NAMESPACE)
    ? { namespaces }
    : undefined;
}

/** Offers the feature if the cluster has Velero. It never selects a namespace, because a tenant can have the same objects. */
export async function offerVelero(kubectl, cluster) {
  if (!kubectl || veleroNamespacesOf(cluster).length > 0) return [];
  const locations = await kubectl
    .get(['backupstoragelocations.velero.io', '--all-namespaces'])
    // The cluster lacks the CRD, or the user the permission.
    .catch(() => []);
  const found = [...new Set(locations.map(it => it.metadata.namespace))];
  if (found.length === 0) return [];
  const option = found.includes(DEFAULT_NAMESPACE)
    ? ''
    : ` --velero-namespace ${found.length === 1 ? found[0] : '<namespace>'}`;
  return [
    `Velero was found in ${found.join(', ')}. To show which PVCs it has saved, run connect again with --add --features velero${option}. That grants only list and watch there.`,
  ];
}
