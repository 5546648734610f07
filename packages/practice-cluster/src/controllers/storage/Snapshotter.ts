import { formatTime } from '../../machinery/formatTime';
import { Machine } from '../../kubelets/Machine';
import { Volume } from '../../programs/Volume';
import { Clock, KubeObject, ObjectStore } from '../../types';
import { keyOf } from '../keyOf';
import { splitKey } from '../splitKey';
import { WorkQueue } from '../WorkQueue';
import { directoryOf } from './directoryOf';
import { storageNames } from './storageNames';

const SNAPSHOTS = 'volumesnapshots';

/** Takes VolumeSnapshots of bound PVCs. It keeps their files off the nodes, so they outlive their volumes. */
export class Snapshotter {
  private readonly queue: WorkQueue;
  /** By the snapshot's UID. */
  private readonly contents = new Map<string, Volume>();

  constructor(
    private readonly store: ObjectStore,
    private readonly clock: Clock,
    private readonly machines: ReadonlyMap<string, Machine>,
  ) {
    this.queue = new WorkQueue(clock, key => this.sync(key));
  }

  /** Also creates the VolumeSnapshotClass `standard`. */
  start(): void {
    this.store.create('volumesnapshotclasses', {
      metadata: {
        name: storageNames.className,
        annotations: { 'stateful-apps.io/copy-location': 'storage' },
      } as unknown as KubeObject['metadata'],
      driver: storageNames.provisioner,
      deletionPolicy: 'Delete',
    });
    this.store.subscribe(({ object, type }, resource) => {
      const { uid, namespace } = object.metadata;
      if (resource === SNAPSHOTS && type === 'DELETED') {
        this.contents.delete(uid);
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
    return snapshot && this.contents.get(snapshot.metadata.uid);
  }

  private sync(key: string): void {
    const [namespace, name] = splitKey(key);
    const snapshot = this.store.get(SNAPSHOTS, namespace, name);
    if (!snapshot || snapshot.status?.readyToUse) return;
    const source = snapshot.spec?.source?.persistentVolumeClaimName ?? '';
    const claim = this.store.get('persistentvolumeclaims', namespace, source);
    const volume = claim && directoryOf(claim, this.store, this.machines);
    if (!volume) return;
    const copy = new Volume(this.clock);
    copy.replaceWith(volume);
    this.contents.set(snapshot.metadata.uid, copy);
    this.store.update(SNAPSHOTS, namespace, name, draft => {
      draft.spec.volumeSnapshotClassName ??= storageNames.className;
      draft.status = {
        creationTime: formatTime(this.clock.now()),
        readyToUse: true,
        restoreSize: claim.status?.capacity?.storage,
      };
    });
  }
}
