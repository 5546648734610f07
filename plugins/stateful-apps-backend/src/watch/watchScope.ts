import { Config } from '@backstage/config';
import {
  namespaceEntryType,
  parseNamespaceList,
} from '@stateful-apps/backstage-plugin-common/internal';

/** The watched clusters, each with its watched namespaces, or `undefined` for all of them. */
export type WatchScope = ReadonlyMap<string, readonly string[] | undefined>;

/**
 * Reads `statefulApps.watch.clusters`; `undefined` if everything is watched.
 * Drops patterns and invalid names, which the gateway reports.
 */
export function readWatchScope(config: Config): WatchScope | undefined {
  const entries = config.getOptionalConfigArray('statefulApps.watch.clusters');
  if (!entries) return undefined;
  const scope = new Map<string, readonly string[] | undefined>();
  for (const entry of entries) {
    const name = entry.getString('name').trim();
    const value = entry.getOptional('namespaces');
    // Several entries for one cluster add up.
    const earlier = scope.has(name) ? scope.get(name) : [];
    const names = parseNamespaceList([earlier, value].flat()).filter(
      namespace => namespaceEntryType(namespace) === 'name',
    );
    scope.set(name, earlier && value !== undefined ? names : undefined);
  }
  return scope;
}
