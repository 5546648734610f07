/**
 * Converts the clusters that were saved without `dedicated`, whose config had
 * `statefulApps.watch`. It drops the saved `clusterLocatorMethods`, which gave
 * the Kubernetes plugin the read token, and so its users every pod's env values.
 */
export function migrateChoices(saved) {
  return {
    ...saved,
    clusterLocatorMethods: undefined,
    // The user's own config may still give the Kubernetes plugin that token.
    clusters: saved.clusters.map(it =>
      it.dedicated ? it : { ...it, dedicated: true, keepsReadAccount: true },
    ),
    ...(saved.clusters.some(it => !it.dedicated && !it.readAll) && {
      watch: true,
    }),
  };
}
