import { formatTime } from '../../machinery/formatTime';
import { Machine } from '../../kubelets/Machine';
import { Volume } from '../../programs/Volume';
import { Clock, KubeObject, ObjectStore } from '../../types';
import { keyOf } from '../keyOf';
import { splitKey } from '../splitKey';
import { WorkQueue } from '../WorkQueue';
import { directoryOf } from './directoryOf';
import { quantity } from './quantity';
import { storageNames } from './storageNames';

const SNAPSHOTS = 'volumesnapshots';
const CONTENTS = 'volumesnapshotcontents';
const CLASSES = 'volumesnapshotclasses';

const handleOf = (snapshotUid: string) => `snap-${snapshotUid}`;

/** Takes VolumeSnapshots of bound PVCs, and binds pre-provisioned ones. It keeps their files off the nodes, so they outlive their volumes. */
export class Snapshotter {
  private readonly queue: WorkQueue;
  /** By snapshot handle. */
  private readonly saved = new Map<
    string,
    { files: Volume; size: string; at: number }
  >();

  constructor(
    private readonly store: ObjectStore,
    private readonly clock: Clock,
    private readonly machines: ReadonlyMap<string, Machine>,
  ) {
    this.queue = new WorkQueue(clock, key => this.sync(key));
  }

  /** Also creates the VolumeSnapshotClass `standard`. */
  start(): void {
    this.store.create(CLASSES, {
      metadata: {
        name: storageNames.className,
        annotations: { 'stateful-apps.io/copy-location': 'storage' },
      } as unknown as KubeObject['metadata'],
      driver: storageNames.provisioner,
      deletionPolicy: 'Delete',
    });
    this.store.subscribe(({ object, type }, resource) => {
      const { namespace } = object.metadata;
      if (resource === SNAPSHOTS && type === 'DELETED') {
        this.clock.after(0, () => this.release(object));
      } else if (resource === CONTENTS) {
        const ref = object.spec?.volumeSnapshotRef;
        if (ref?.name) this.queue.add(keyOf({ metadata: ref } as KubeObject));
      } else if (resource === SNAPSHOTS) {
        this.queue.add(keyOf(object));
      } else if (resource === 'persistentvolumeclaims') {
        for (const snapshot of this.store.list(SNAPSHOTS, namespace)) {
          if (!snapshot.status?.readyToUse) this.queue.add(keyOf(snapshot));
        }
      }
    });
  }

  /** The files of a ready snapshot. */
  filesOf(namespace: string | undefined, name: string): Volume | undefined {
    const snapshot = this.store.get(SNAPSHOTS, namespace, name);
    const content = snapshot && this.contentOf(snapshot);
    return this.saved.get(content?.status?.snapshotHandle)?.files;
  }

  private contentOf({ status }: KubeObject): KubeObject | undefined {
    const name = status?.boundVolumeSnapshotContentName;
    return name && this.store.get(CONTENTS, undefined, name);
  }

  private release(snapshot: KubeObject): void {
    const content = this.contentOf(snapshot);
    if (content?.spec.deletionPolicy !== 'Delete') return;
    this.saved.delete(content.status?.snapshotHandle);
    this.store.delete(CONTENTS, undefined, content.metadata.name);
  }

  private sync(key: string): void {
    const [namespace, name] = splitKey(key);
    const snapshot = this.store.get(SNAPSHOTS, namespace, name);
    if (!snapshot || snapshot.status?.readyToUse) return;
    const { uid } = snapshot.metadata;
    const given = snapshot.spec?.source?.volumeSnapshotContentName;
    const content = given
      ? this.store.get(CONTENTS, undefined, given)
      : this.take(snapshot);
    const ref = content?.spec?.volumeSnapshotRef ?? {};
    const handle = given
      ? content?.spec?.source?.snapshotHandle
      : handleOf(uid);
    const saved = this.saved.get(handle);
    // A content binds once, and only to the snapshot that it names.
    const isFree =
      ref.namespace === namespace &&
      ref.name === name &&
      (ref.uid ?? uid) === uid;
    if (!content || !saved || !isFree) return;
    this.store.update(CONTENTS, undefined, content.metadata.name, draft => {
      draft.spec.volumeSnapshotRef.uid = uid;
      draft.status = {
        creationTime: saved.at * 1e6,
        readyToUse: true,
        restoreSize: quantity(saved.size),
        snapshotHandle: handle,
      };
    });
    this.store.update(SNAPSHOTS, namespace, name, draft => {
      if (!given) draft.spec.volumeSnapshotClassName ??= storageNames.className;
      draft.status = {
        boundVolumeSnapshotContentName: content.metadata.name,
        creationTime: formatTime(saved.at),
        readyToUse: true,
        restoreSize: saved.size,
      };
    });
  }

  /** Saves the files of a snapshot's PVC, and creates its content. */
  private take({ metadata, spec }: KubeObject): KubeObject | undefined {
    const { namespace, name, uid } = metadata;
    const source = spec?.source?.persistentVolumeClaimName ?? '';
    const claim = this.store.get('persistentvolumeclaims', namespace, source);
    const volume = claim && directoryOf(claim, this.store, this.machines);
    if (!volume) return undefined;
    const files = new Volume(this.clock);
    files.replaceWith(volume);
    const size = claim.status?.capacity?.storage;
    this.saved.set(handleOf(uid), { files, size, at: this.clock.now() });
    const className = spec.volumeSnapshotClassName ?? storageNames.className;
    const contentName = `snapcontent-${uid}`;
    return (
      this.store.get(CONTENTS, undefined, contentName) ??
      this.store.create(CONTENTS, {
        metadata: { name: contentName } as KubeObject['metadata'],
        spec: {
          deletionPolicy:
            this.store.get(CLASSES, undefined, className)?.deletionPolicy ??
            'Delete',
          driver: storageNames.provisioner,
          source: { volumeHandle: claim.spec.volumeName },
          sourceVolumeMode: 'Filesystem',
          volumeSnapshotClassName: className,
          volumeSnapshotRef: { namespace, name, uid },
        },
      })
    );
  }
}
