import {
  FactsByResource,
  Known,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import { WatchedCluster } from '../../watch/types';

/** What the watches know of a resource; nothing where it was never read, and then why. With `namespace`, in that one only. */
export function knownObjects<R extends ResourceName>(
  watched: WatchedCluster | undefined,
  resource: R,
  namespace?: string,
): Known<FactsByResource[R]> {
  const watcher = watched?.watcher;
  if (!watcher) {
    const message =
      watched?.cluster.message ?? 'The cluster is not being read.';
    return { known: false, message };
  }
  const freshness = watcher
    .freshness({ namespace })
    .find(it => it.resource === resource);
  switch (freshness?.state) {
    case 'loading':
      return { known: false, message: `${resource} are still being read.` };
    case 'forbidden':
    case 'failed':
      return {
        known: false,
        message: freshness.message ?? `${resource} cannot be read.`,
      };
    default: {
      const items = [...watcher.store.all(resource)].filter(
        it => namespace === undefined || it.namespace === namespace,
      );
      return { known: true, items };
    }
  }
}
