import {
  AppInputs,
  ClusterStatusView,
  LostAppView,
  RemoteSnapshot,
  SnapshotContentFacts,
} from '../../common';
import { createContext } from '../createContext';
import { RETAINED_LISTED, retainedSetsView } from './importCommands';
import { handleOf, nameRetained, splitSnapshotName } from './retainedSnapshots';
import { snapshotStorage } from './snapshotStorage';

/** Enough that one remains if an administrator recreates another. */
const MAX_WITNESSES = 5;

/** What a cluster shows of the contents of one namespace. @internal */
export interface SeenContents {
  contents: readonly SnapshotContentFacts[];
  storageClassUids: readonly string[];
  /** Whether the watches of both are live. */
  isCurrent: boolean;
}

/** The app's ready snapshots that survive its cluster, with what their import needs. @internal */
export function findRemote(
  inputs: AppInputs,
  { contents, storageClassUids }: Omit<SeenContents, 'isCurrent'>,
): RemoteSnapshot[] {
  const context = createContext(inputs);
  const originals = new Map(
    contents
      .filter(it => it.handle && !it.isPreProvisioned && !it.deletionTimestamp)
      .map(it => [it.snapshot.uid, it]),
  );
  return (inputs.snapshots?.items ?? []).flatMap(snapshot => {
    const { uid, name, claim, isReady } = snapshot;
    const content = originals.get(uid);
    if (!content || !claim || !isReady) return [];
    if (snapshotStorage(context, snapshot).survives.cluster.answer !== 'yes')
      return [];
    const set =
      snapshot.set ?? splitSnapshotName(name, it => it === claim)?.set ?? name;
    return {
      content,
      importName: `imported-${content.uid}`,
      recorded: { claim, set },
      storageClassUids: storageClassUids.slice().sort().slice(0, MAX_WITNESSES),
    };
  });
}

/**
 * What became of a recorded snapshot. Kubernetes deletes a snapshot with its
 * content, unless that is retained. A cluster that was rebuilt under its name
 * lacks the content too, but has deleted nothing, and has other StorageClasses.
 *
 * @returns `missing` if the cluster shows no content, and the storage may still have the snapshot.
 * @internal
 */
export function fateOfRemote(
  { content, storageClassUids }: RemoteSnapshot,
  seen: SeenContents,
): 'present' | 'missing' | 'deleted' {
  const handle = handleOf(content);
  if (
    seen.contents.some(
      it => it.handle === content.handle && handleOf(it) === handle,
    )
  )
    return 'present';
  const isSameCluster = storageClassUids.some(uid =>
    seen.storageClassUids.includes(uid),
  );
  return seen.isCurrent && isSameCluster && !content.isRetained
    ? 'deleted'
    : 'missing';
}

/** Whether a listed cluster does not answer. One that denies a request does. @internal */
export function isUnreachable({ state, notLive }: ClusterStatusView): boolean {
  const sets = notLive.find(it => it.resource === 'statefulsets');
  return sets
    ? ['stale', 'failed'].includes(sets.state)
    : state === 'failed' && notLive.length === 0;
}

/** The sets of an app whose cluster is lost, with their imports into another cluster. @internal */
export function describeRemoteSets(
  snapshots: readonly RemoteSnapshot[],
): Pick<LostAppView, 'retained'> {
  return retainedSetsView(
    nameRetained(
      snapshots,
      () => true,
      () => undefined,
    ),
    RETAINED_LISTED,
  );
}
