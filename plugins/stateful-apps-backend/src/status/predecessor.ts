import {
  AppInputs,
  namedClaims,
  RemoteSnapshot,
  RetainedSnapshot,
} from '@stateful-apps/backstage-plugin-common/internal';
import { nameRetained } from '@stateful-apps/engine/status';
import { retainedIn, snapshotsIn } from '../watch/imports';
import { ClusterStore } from '../watch/types';

/**
 * What an earlier app of this name retained, before any permission check. The app's
 * own expired sets leave contents too, but none is older than the app and its PVC.
 *
 * @param recorded - The recorded snapshots that the cluster has no content for.
 */
export function retainedBefore(
  { ref, statefulSet: set, claims, snapshots }: AppInputs,
  store: ClusterStore,
  recorded: readonly RemoteSnapshot[],
): RetainedSnapshot[] {
  const { namespace } = ref;
  // The API server writes all creation timestamps in one format.
  const isOlder = (
    { creationTimestamp: at = '' }: { creationTimestamp?: string },
    than: { creationTimestamp?: string } | undefined,
  ) => !than?.creationTimestamp || at < than.creationTimestamp;
  const hasOlder =
    recorded.length > 0 ||
    store.contentsIn(namespace).some(it => it.isRetained && isOlder(it, set));
  if (!snapshots || snapshots.unreadable || !hasOlder) return [];
  const stems = set.claimTemplates.map(it => `${it.name}-${set.name}`);
  const named = namedClaims(set);
  return nameRetained(
    [...retainedIn(store, namespace), ...recorded].filter(it =>
      isOlder(it.content, set),
    ),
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
