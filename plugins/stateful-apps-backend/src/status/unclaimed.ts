import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  ClaimFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { setNameOfClaim } from '@stateful-apps/engine/status';
import { recordKey } from './snapshotRecords';
import { ClusterStore } from '../watch/types';

/** PVCs and VolumeSnapshots whose names point to a StatefulSet that does not exist. */
export interface UnclaimedGroup {
  namespace: string;
  name: string;
  claims: ClaimFacts[];
  snapshots: VolumeSnapshotFacts[];
}

/** The PVCs and VolumeSnapshots that are named after no existing StatefulSet. */
function unusedIn(store: ClusterStore, wanted?: string) {
  const isWanted = ({ namespace }: { namespace?: string }) =>
    (wanted ?? namespace) === namespace;
  const claimed = new Set(
    [...store.all('statefulsets')]
      .filter(isWanted)
      .flatMap(set => [
        ...store.claimsNamedAfter(set),
        ...store.snapshotsOf(set),
      ]),
  );
  const isUnused = (it: ClaimFacts | VolumeSnapshotFacts) =>
    isWanted(it) && !claimed.has(it) && !it.deletionTimestamp;
  return {
    claims: [...store.all('persistentvolumeclaims')].filter(isUnused),
    snapshots: [...store.all('volumesnapshots')].filter(isUnused),
  };
}

/** The keys of the records that `findUnclaimed` looks up. */
export function unclaimedKeys(
  store: ClusterStore,
  namespace?: string,
): string[] {
  const { claims, snapshots } = unusedIn(store, namespace);
  return [...claims, ...snapshots].map(it => recordKey(store, it));
}

/**
 * Groups them by StatefulSet. A pod that the watch leaves out may still mount the PVCs.
 *
 * @param records - The apps that objects were seen to belong to, by `recordKey`.
 */
export function findUnclaimed(
  store: ClusterStore,
  filter: { namespace?: string; name?: string },
  records?: ReadonlyMap<string, { name: string }>,
): UnclaimedGroup[] {
  const { claims, snapshots } = unusedIn(store, filter.namespace);
  const groups = new Map<string, UnclaimedGroup>();
  const groupOf = (
    object: ClaimFacts | VolumeSnapshotFacts,
    infer: () => string | undefined,
  ) => {
    const { namespace = '' } = object;
    const name = records?.get(recordKey(store, object))?.name ?? infer();
    if (
      !name ||
      name !== (filter.name ?? name) ||
      store.find('statefulsets', name, namespace)
    )
      return undefined;
    const key = `${namespace}/${name}`;
    const group = groups.get(key) ?? {
      namespace,
      name,
      claims: [],
      snapshots: [],
    };
    groups.set(key, group);
    return group;
  };
  for (const claim of claims)
    groupOf(claim, () => setNameOfClaim(claim, filter.name))?.claims.push(
      claim,
    );
  for (const snapshot of snapshots) {
    // A snapshot that failed is no copy of the data.
    if (snapshot.error && !snapshot.isReady) continue;
    const { claim: name = '', namespace, revision } = snapshot;
    // A revision is named after its StatefulSet. A PVC that is gone has no labels to go by.
    groupOf(
      snapshot,
      () =>
        revision?.replace(/-[^-]+$/, '') ??
        setNameOfClaim(
          store.find('persistentvolumeclaims', name, namespace) ?? {
            name,
            labels: { app: filter.name ?? '' },
          },
          filter.name,
        ),
    )?.snapshots.push(snapshot);
  }
  return [...groups.values()];
}

/** The names of an app's VolumeSnapshots, whether or not its StatefulSet still exists. */
export function snapshotsNamedAfter(
  store: ClusterStore,
  ref: AppRef,
): string[] {
  const set = store.find('statefulsets', ref.name, ref.namespace);
  const found = set
    ? store.snapshotsOf(set)
    : (findUnclaimed(store, ref)[0]?.snapshots ?? []);
  return found.flatMap(it => (it.deletionTimestamp ? [] : it.name)).sort();
}
