import { Config } from '@backstage/config';
import { namespaceEntryType } from '@stateful-apps/backstage-plugin-common';
import { readNamespacesByCluster } from '../lib/config';

/** `statefulApps.clusters[].namespaces`, by cluster name. Drops patterns and invalid names, which the gateway reports. */
export function readNamespaces(
  config: Config,
): ReadonlyMap<string, readonly string[]> {
  const clusters = readNamespacesByCluster(
    config.getOptionalConfigArray('statefulApps.clusters'),
  );
  return new Map(
    [...clusters].map(([name, entries]) => [
      name,
      entries.filter(entry => namespaceEntryType(entry) === 'name'),
    ]),
  );
}
