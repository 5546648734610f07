/**
 * Replaces the cluster in `startChain`'s config with these, which accept its tokens.
 *
 * @param urls - By cluster name.
 * @param configured - The names that `statefulApps` has. Default: all.
 */
export function withClusters(
  config: any,
  urls: Record<string, string>,
  configured = Object.keys(urls),
) {
  const { statefulApps } = config;
  const { create, repair, backups } = statefulApps;
  for (const section of [statefulApps, create, repair, backups])
    section.clusters = configured.map(name => ({
      ...section.clusters[0],
      name,
    }));
  const clusters = Object.entries(urls).map(([name, url]) => ({
    name,
    url,
    authProvider: 'test',
  }));
  const kubernetes = {
    serviceLocatorMethod: { type: 'multiTenant' },
    clusterLocatorMethods: [{ type: 'config', clusters }],
  };
  return { ...config, kubernetes };
}
