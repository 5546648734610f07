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

/** Completes an import from its content, and from the original content while that exists. */
export function withContent(
  store: ClusterStore,
  snapshot: VolumeSnapshotFacts,
): VolumeSnapshotFacts {
  const content = contentOf(store, snapshot);
  if (!content) return snapshot;
  const { driver, isRetained, handle } = content;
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
