import { randomUUID } from 'node:crypto';
import { RecordedObject } from './Recorded';

const DAY_MS = 86_400_000;
const apiVersion = 'velero.io/v1';

export const VELERO_KINDS = {
  schedules: 'Schedule',
  backups: 'Backup',
  backupstoragelocations: 'BackupStorageLocation',
  podvolumebackups: 'PodVolumeBackup',
};

function object(name: string, fields: any, labels = {}): RecordedObject {
  const creationTimestamp = new Date().toISOString();
  const metadata = { name, namespace: 'velero', uid: randomUUID(), labels };
  return {
    ...fields,
    metadata: { ...metadata, creationTimestamp, ...fields.metadata },
  };
}

const TEMPLATE = { storageLocation: 'default', defaultVolumesToFsBackup: true };

export const veleroSetup = () => ({
  schedules: object('nightly', {
    spec: { schedule: '0 3 * * *', template: TEMPLATE },
  }),
  backupstoragelocations: object('default', { status: { phase: 'Available' } }),
});

/** A running Backup of all namespaces, from this many nights ago. */
export function veleroBackup(nights: number): RecordedObject {
  const start = Date.now() - nights * DAY_MS;
  const status = {
    phase: 'InProgress',
    startTimestamp: new Date(start).toISOString(),
    expiration: new Date(start + 32 * DAY_MS).toISOString(),
  };
  const labels = { 'velero.io/schedule-name': 'nightly' };
  return object(`nightly-${start}`, { spec: TEMPLATE, status }, labels);
}

/** The record of one copied PVC, with the fields that Velero 1.14 writes. */
export function veleroRecord(
  { metadata: backup }: RecordedObject,
  { metadata: claim }: RecordedObject,
): RecordedObject {
  const { name, uid } = backup;
  const pod = { kind: 'Pod', namespace: claim.namespace, name: 'database-0' };
  const now = new Date().toISOString();
  return object(
    `${name}-${claim.namespace}-${claim.name}`,
    {
      metadata: {
        annotations: { 'velero.io/pvc-name': claim.name },
        ownerReferences: [{ apiVersion, kind: 'Backup', name, uid }],
      },
      spec: {
        ...{ pod, volume: 'data', node: 'node-1', uploaderType: 'kopia' },
        backupStorageLocation: 'default',
        tags: { backup: name, 'backup-uid': uid, 'pvc-uid': claim.uid },
      },
      status: {
        phase: 'Completed',
        snapshotID: randomUUID(),
        progress: { bytesDone: 1024, totalBytes: 1024 },
        startTimestamp: now,
        completionTimestamp: now,
      },
    },
    {
      'velero.io/backup-name': name,
      'velero.io/backup-uid': uid,
      'velero.io/pvc-uid': claim.uid,
    },
  );
}
