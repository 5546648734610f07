import { addressOf, isListed, tokenOf } from './config.mjs';

/**
 * Converts the clusters that were saved without `dedicated`. Their config had
 * `statefulApps.watch`, and gave the Kubernetes plugin the cluster and its read token.
 */
export function migrateChoices(saved, backstage) {
  const old = saved.clusters.filter(it => !it.dedicated);
  if (old.length === 0) return saved;
  const entries = old
    .filter(it => !isListed(it, backstage))
    .map(cluster => ({
      name: cluster.name,
      ...addressOf(cluster),
      authProvider: 'serviceAccount',
      ...tokenOf(cluster, 'read'),
    }));
  return {
    ...saved,
    clusters: saved.clusters.map(it =>
      it.dedicated ? it : { ...it, dedicated: true, keepsReadAccount: true },
    ),
    ...(old.some(it => !it.readAll) && { watch: true }),
    ...(entries.length > 0 && {
      clusterLocatorMethods: [{ type: 'config', clusters: entries }],
    }),
  };
}
