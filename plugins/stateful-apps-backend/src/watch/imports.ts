import {
  RetainedContent,
  SnapshotContentFacts,
  VolumeSnapshotFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { findRetained, isImportOf } from '@stateful-apps/engine/status';
import { ClusterStore } from './types';

/** The VolumeSnapshotContent of an import, if the two are bound to each other. */
export function contentOf(
  store: ClusterStore,
  snapshot: VolumeSnapshotFacts,
): SnapshotContentFacts | undefined {
  if (!snapshot.importedFrom) return undefined;
  const content = store.find('volumesnapshotcontents', snapshot.importedFrom);
  return content && isImportOf(snapshot, content) ? content : undefined;
}

/** Adds what a snapshot's content says. An import also gets the facts of the original content, while that exists. */
export function withContent(
  store: ClusterStore,
  snapshot: VolumeSnapshotFacts,
): VolumeSnapshotFacts {
  const content = snapshot.importedFrom
    ? contentOf(store, snapshot)
    : store.find('volumesnapshotcontents', snapshot.contentName ?? '');
  if (content?.snapshot.uid !== snapshot.uid) return snapshot;
  const { driver, isRetained, handle } = content;
  if (!snapshot.importedFrom)
    return { ...snapshot, content: { driver, isRetained } };
  const original = store
    .contentsIn(content.snapshot.namespace)
    .find(
      it =>
        !it.isPreProvisioned && it.handle === handle && it.driver === driver,
    );
  return {
    ...snapshot,
    content: { driver, isRetained },
    takenAt: original?.takenAt ?? snapshot.takenAt,
    restoreBytes: snapshot.restoreBytes ?? original?.restoreBytes,
  };
}

/** Finds the VolumeSnapshots of a namespace by name. */
export function snapshotsIn(store: ClusterStore, namespace: string) {
  return (name: string) => store.find('volumesnapshots', name, namespace);
}

/** What a namespace has retained. Call it only while its VolumeSnapshots are known. */
export function retainedIn(
  store: ClusterStore,
  namespace: string,
): RetainedContent[] {
  return findRetained(
    store.contentsIn(namespace),
    snapshotsIn(store, namespace),
  );
}
