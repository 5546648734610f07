import { isDeepStrictEqual } from 'node:util';
import { matchesSelector } from '../../machinery/matchesSelector';
import { KubeObject, ObjectStore } from '../../types';
import { revisionHash } from './revisionHash';

const RESOURCE = 'controllerrevisions';
const HASH_LABEL = 'controller.kubernetes.io/hash';

export interface SetRevisions {
  /** The revision that pods below the partition keep. */
  current: KubeObject;
  /** The revision of the StatefulSet's current template. */
  update: KubeObject;
  collisionCount: number;
}

/** The history of a StatefulSet's pod template. */
export class Revisions {
  constructor(private readonly store: ObjectStore) {}

  /** Finds or creates the revision of the StatefulSet's template. */
  ensure(set: KubeObject): SetRevisions {
    this.adopt(set);
    const all = this.list(set);
    const data = { spec: { template: patchOf(set) } };
    const collisionCount = set.status?.collisionCount ?? 0;
    const newest = all[all.length - 1];
    const next = (newest?.revision ?? 0) + 1;
    const same = all.filter(({ data: kept }) => isDeepStrictEqual(kept, data));
    let update = same[same.length - 1];
    if (!update) {
      update = this.create(set, data, next, collisionCount);
    } else if (update !== newest) {
      // A roll-back: the old revision becomes the newest again.
      update = this.store.update(
        RESOURCE,
        set.metadata.namespace,
        update.metadata.name,
        draft => {
          draft.revision = next;
        },
      );
    }
    const current =
      all.find(
        ({ metadata }) => metadata.name === set.status?.currentRevision,
      ) ?? update;
    return { current, update, collisionCount };
  }

  /** Deletes the oldest unused revisions beyond `revisionHistoryLimit`. */
  trim(set: KubeObject, kept: SetRevisions, pods: readonly KubeObject[]): void {
    const live = new Set([
      kept.current.metadata.name,
      kept.update.metadata.name,
      ...pods.map(
        ({ metadata }) => metadata.labels?.['controller-revision-hash'],
      ),
    ]);
    const old = this.list(set).filter(
      ({ metadata }) => !live.has(metadata.name),
    );
    const limit = set.spec.revisionHistoryLimit ?? 10;
    for (const { metadata } of old.slice(0, Math.max(0, old.length - limit))) {
      this.store.delete(RESOURCE, metadata.namespace, metadata.name);
    }
  }

  /** `kubectl delete --cascade=orphan` leaves revisions without an owner. */
  private adopt(set: KubeObject): void {
    const { namespace, deletionTimestamp } = set.metadata;
    if (deletionTimestamp) return;
    for (const { metadata } of this.store.list(RESOURCE, namespace)) {
      if (metadata.ownerReferences?.some(it => it.controller)) continue;
      if (!matchesSelector(set.spec.selector, metadata.labels)) continue;
      this.store.update(RESOURCE, namespace, metadata.name, draft => {
        draft.metadata.ownerReferences = [ownerReferenceTo(set)];
      });
    }
  }

  private list(set: KubeObject): KubeObject[] {
    return this.store
      .list(RESOURCE, set.metadata.namespace)
      .filter(({ metadata }) =>
        metadata.ownerReferences?.some(({ uid }) => uid === set.metadata.uid),
      )
      .sort((one, other) => one.revision - other.revision);
  }

  private create(
    set: KubeObject,
    data: unknown,
    revision: number,
    collisionCount: number,
  ): KubeObject {
    const hash = revisionHash(data, collisionCount);
    const name = `${set.metadata.name}-${hash}`;
    // The garbage collector may not have reached a deleted StatefulSet's revision.
    const existing = this.store.get(RESOURCE, set.metadata.namespace, name);
    if (existing) return existing;
    return this.store.create(RESOURCE, {
      metadata: {
        name,
        namespace: set.metadata.namespace,
        labels: {
          ...set.spec.template.metadata?.labels,
          [HASH_LABEL]: hash,
        },
        ownerReferences: [ownerReferenceTo(set)],
      } as unknown as KubeObject['metadata'],
      data,
      revision,
    });
  }
}

function patchOf(set: KubeObject) {
  return { ...set.spec.template, $patch: 'replace' };
}

function ownerReferenceTo({ metadata }: KubeObject) {
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    name: metadata.name,
    uid: metadata.uid,
    controller: true,
    blockOwnerDeletion: true,
  };
}
