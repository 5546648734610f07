import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { ClusterWatcher } from '../watch/types';

/** Why a StatefulSet is no longer in the watcher's store. */
export function goneReason(watcher: ClusterWatcher, ref: AppRef): string {
  const sets = watcher
    .freshness({ namespace: ref.namespace })
    .find(({ resource }) => resource === 'statefulsets');
  const isListed = watcher.namespaces().includes(ref.namespace);
  if (sets?.state === 'forbidden' && !isListed) {
    return `The StatefulSet is no longer watched. ${sets.message}`;
  }
  const unreadable = sets?.unreadable?.find(
    ({ namespace, name }) => namespace === ref.namespace && name === ref.name,
  );
  return unreadable
    ? `The StatefulSet can no longer be read: ${unreadable.why}.`
    : 'The StatefulSet was deleted.';
}
