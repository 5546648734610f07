import {
  AppInputs,
  namedClaims,
  RetainedSnapshot,
} from '@stateful-apps/backstage-plugin-common/internal';
import { nameRetained } from '@stateful-apps/engine/status';
import { retainedIn, snapshotsIn } from '../watch/imports';
import { ClusterStore } from '../watch/types';

/**
 * What an earlier app of this name retained, before any permission check. The app's
 * own expired sets leave contents too, but none is older than the app and its PVC.
 */
export function retainedBefore(
  { ref, statefulSet: set, claims, snapshots }: AppInputs,
  store: ClusterStore,
): RetainedSnapshot[] {
  const { namespace } = ref;
  // The API server writes all creation timestamps in one format.
  const isOlder = (
    { creationTimestamp: at = '' }: { creationTimestamp?: string },
    than: { creationTimestamp?: string } | undefined,
  ) => !than?.creationTimestamp || at < than.creationTimestamp;
  if (
    !snapshots ||
    snapshots.unreadable ||
    !store.contentsIn(namespace).some(it => isOlder(it, set))
  )
    return [];
  const stems = set.claimTemplates.map(it => `${it.name}-${set.name}`);
  const named = namedClaims(set);
  return nameRetained(
    retainedIn(store, namespace).filter(it => isOlder(it.content, set)),
    name =>
      named.includes(name) ||
      stems.includes(/^(.+)-\d+$/.exec(name)?.[1] ?? ''),
    snapshotsIn(store, namespace),
  ).filter(({ content, claim }) =>
    isOlder(
      content,
      claims.find(it => it.name === claim),
    ),
  );
}
