import { Recorded, RecordedObject } from './Recorded';

export const SNAPSHOT_API = 'snapshot.storage.k8s.io/v1';
const DRIVER = 'bench.example.org';

export const SNAPSHOT_CLASS: RecordedObject = {
  kind: 'VolumeSnapshotClass',
  apiVersion: SNAPSHOT_API,
  metadata: {
    name: 'standard',
    annotations: { 'stateful-apps.io/copy-location': 'storage' },
    uid: '00000000-0000-4000-8000-000000000000',
    resourceVersion: '1',
    creationTimestamp: '2026-01-01T00:00:00Z',
  },
  driver: DRIVER,
  deletionPolicy: 'Delete',
};

export function readyStatus(creationTime: string): object {
  return { creationTime, readyToUse: true, restoreSize: '1Gi' };
}

/** The app's objects on a CSI driver, with this many snapshots in nightly sets. */
export function withSnapshots(
  objects: Recorded['perApp'],
  length: number,
): Recorded['perApp'] {
  const { persistentvolumeclaims: claims, persistentvolumes } = objects;
  const volumesnapshots = Array.from({ length }, (_, index) => {
    const { name, namespace, uid } = claims[index % claims.length].metadata;
    const night = Math.floor(index / claims.length);
    const takenAt = new Date(Date.now() - night * 86_400_000).toISOString();
    return {
      kind: 'VolumeSnapshot',
      apiVersion: SNAPSHOT_API,
      metadata: {
        name: `${name}-auto-${night}`,
        namespace,
        uid: `${uid.slice(0, -4)}${String(index).padStart(4, '0')}`,
        resourceVersion: '1',
        creationTimestamp: takenAt,
        annotations: {
          'stateful-apps.io/snapshot-set': `auto-${night}`,
          'stateful-apps.io/app-uid': objects.statefulsets[0].metadata.uid,
          'stateful-apps.io/trigger': 'schedule',
          'stateful-apps.io/installation': 'bench',
          'stateful-apps.io/claim-uid': uid,
          'stateful-apps.io/snapshot-set-size': String(claims.length),
        },
      },
      spec: {
        source: { persistentVolumeClaimName: name },
        volumeSnapshotClassName: SNAPSHOT_CLASS.metadata.name,
      },
      status: readyStatus(takenAt),
    };
  });
  return {
    ...objects,
    persistentvolumes: persistentvolumes.map((volume: any) => {
      const { local, ...spec } = volume.spec;
      const csi = { driver: DRIVER, volumeHandle: local.path };
      return { ...volume, spec: { ...spec, csi } };
    }),
    ...(length > 0 && { volumesnapshots }),
  };
}
