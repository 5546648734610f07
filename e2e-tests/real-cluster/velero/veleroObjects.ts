import { ProtectionState } from '@stateful-apps/backstage-plugin-common';

const KINDS = {
  Schedule: 'v1',
  Backup: 'v1',
  BackupStorageLocation: 'v1',
  PodVolumeBackup: 'v1',
  DataUpload: 'v2alpha1',
};

/** Velero's API without its schemas. As in Velero, `status` is no subresource. */
export const VELERO_CRDS = Object.entries(KINDS).map(([kind, name]) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${kind.toLowerCase()}s.velero.io` },
  spec: {
    group: 'velero.io',
    scope: 'Namespaced',
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: [
      {
        name,
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            'x-kubernetes-preserve-unknown-fields': true,
          },
        },
      },
    ],
  },
}));

export const CLAIM = 'data-files-0';

/** How a case differs from a Backup that has just copied the PVC's files. */
interface Case {
  state: ProtectionState;
  reason: RegExp;
  schedule?: object;
  location?: string;
  s3Url?: string;
  /** Set if the app is not stated to tolerate a copy of its live files. */
  isIntolerant?: true;
  spec?: object;
  status?: object;
  /** The age of the Backup. */
  hours?: number;
  /** `null` for no record. */
  record?: object | null;
  kind?: 'DataUpload';
}

const NO_FILES = { defaultVolumesToFsBackup: false };

export const CASES: Record<string, Case> = {
  'files-copied': {
    state: 'protected',
    reason: /backup files-copied-1 copied/,
  },
  'live-files': {
    state: 'unknown',
    reason: /tolerates-file-copy/,
    isIntolerant: true,
  },
  'bucket-inside': {
    state: 'unknown',
    reason: /copy-location/,
    s3Url: 'http://minio.minio:9000',
  },
  'data-moved': {
    state: 'protected',
    reason: /backup data-moved-1 copied/,
    spec: { ...NO_FILES, snapshotMoveData: true },
    status: { backupItemOperationsAttempted: 1 },
    kind: 'DataUpload',
  },
  'not-opted-in': {
    state: 'unprotected',
    reason: /data-files-0.* backup\.velero\.io\/backup-volumes: data/,
    spec: NO_FILES,
    record: null,
  },
  skipped: { state: 'failing', reason: /skipped data-files-0/, record: null },
  'copy-failed': {
    state: 'failing',
    reason: /data-files-0: the disk is full/,
    status: { phase: 'PartiallyFailed' },
    record: { phase: 'Failed', message: 'the disk is full' },
  },
  'snapshots-taken': {
    state: 'protected',
    reason: /backup snapshots-taken-1 took snapshots/,
    spec: NO_FILES,
    status: { csiVolumeSnapshotsAttempted: 1, csiVolumeSnapshotsCompleted: 1 },
    record: null,
  },
  'snapshots-failed': {
    state: 'failing',
    reason: /no snapshot of data-files-0/,
    spec: NO_FILES,
    status: {
      phase: 'PartiallyFailed',
      errors: 1,
      csiVolumeSnapshotsAttempted: 1,
    },
    record: null,
  },
  'snapshots-native': {
    state: 'unknown',
    reason: /velero backup describe snapshots-native-1/,
    spec: NO_FILES,
    status: { volumeSnapshotsAttempted: 1, volumeSnapshotsCompleted: 1 },
    record: null,
  },
  stuck: { state: 'failing', reason: /schedule stuck is overdue/, hours: 72 },
  'location-unavailable': {
    state: 'failing',
    reason: /location location-unavailable is unavailable/,
    location: 'Unavailable',
  },
  paused: {
    state: 'unprotected',
    reason: /schedule paused is paused/,
    schedule: { paused: true },
  },
};

const ago = (hours: number) =>
  new Date(Date.now() - hours * 3_600_000).toISOString();

function object(kind: keyof typeof KINDS, metadata: object, fields: object) {
  return { apiVersion: `velero.io/${KINDS[kind]}`, kind, metadata, ...fields };
}

/** The objects of a case. Its Schedule and its location have its name, and its Backups have these annotations. */
export function veleroObjects(
  name: string,
  namespace: string,
  claimUid: string,
  annotations: object,
): object[] {
  const { schedule, location, spec, status, record, kind } = CASES[name];
  const { hours = 0, s3Url } = CASES[name];
  const template = {
    includedNamespaces: [namespace],
    storageLocation: name,
    defaultVolumesToFsBackup: true,
    ...spec,
  };
  const backup = (number: number, fields: object) =>
    object(
      'Backup',
      {
        name: `${name}-${number}`,
        labels: { 'velero.io/schedule-name': name },
        annotations,
      },
      { spec: template, status: { expiration: ago(-240), ...fields } },
    );
  const copy = object(
    kind ?? 'PodVolumeBackup',
    {
      name,
      labels: {
        'velero.io/backup-name': `${name}-1`,
        'velero.io/pvc-uid': claimUid,
      },
      annotations: kind ? {} : { 'velero.io/pvc-name': CLAIM },
    },
    {
      spec: kind
        ? { sourceNamespace: namespace, sourcePVC: CLAIM }
        : { pod: { namespace, name: 'files-0' } },
      status: record ?? {
        phase: 'Completed',
        snapshotID: 'a1',
        progress: { totalBytes: 9 },
      },
    },
  );
  return [
    object(
      'BackupStorageLocation',
      { name },
      {
        spec: { provider: 'aws', config: { s3Url } },
        status: { phase: location ?? 'Available' },
      },
    ),
    object(
      'Schedule',
      { name },
      { spec: { schedule: '0 3 * * *', template, ...schedule } },
    ),
    backup(1, { phase: 'Completed', startTimestamp: ago(hours), ...status }),
    // A running Backup is no evidence, however new it is.
    backup(2, { phase: 'InProgress', startTimestamp: ago(hours / 2) }),
    ...(record === null ? [] : [copy]),
  ];
}
