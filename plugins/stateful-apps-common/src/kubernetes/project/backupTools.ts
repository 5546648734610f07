import {
  ANNOTATION_CACHE_VOLUMES,
  ANNOTATION_COPY_LOCATION,
} from '../../annotations';
import {
  asCount,
  asList,
  asName,
  asRecord,
  asText,
  asTimestamp,
} from '../../lib/json';
import { splitNames } from '../../lib/text';
import {
  CronJobFacts,
  ObjectFacts,
  VeleroBackupFacts,
  VeleroLocationFacts,
  VeleroOptIn,
  VeleroRecordFacts,
  VeleroResult,
  VeleroScheduleFacts,
  VeleroScope,
} from '../../model';
import { hostOfEndpoint, isOutsideCluster } from '../bucketLocation';
import { VELERO_CLASS } from '../veleroScope';
import { projectMeta, projectNames, projectSelector } from './metadata';
import { projectMounts, projectVolumes } from './podVolumes';
import { projectLocation } from './snapshots';

type Fields = Record<string, unknown>;
type Parts = Record<
  'spec' | 'status' | 'labels' | 'annotations' | 'metadata',
  Fields
>;

function projector<T>(project: (parts: Parts, facts: ObjectFacts) => T) {
  return (raw: unknown): (ObjectFacts & T) | undefined => {
    const meta = projectMeta(raw, true);
    if (!meta) return undefined;
    const parts = {
      metadata: meta.metadata,
      spec: asRecord(meta.object.spec) ?? {},
      status: asRecord(meta.object.status) ?? {},
      labels: asRecord(meta.metadata.labels) ?? {},
      annotations: asRecord(meta.metadata.annotations) ?? {},
    };
    return { ...meta.facts, ...project(parts, meta.facts) };
  };
}

/** When the last manager of a field of `spec` wrote the object. */
function writtenAt(metadata: Fields, field: string): string | undefined {
  return asList(metadata.managedFields, 64)
    .map(it => asRecord(it) ?? {})
    .filter(it => asRecord(asRecord(it.fieldsV1)?.['f:spec'])?.[`f:${field}`])
    .flatMap(it => asTimestamp(it.time) ?? [])
    .sort()
    .at(-1);
}

const namesIn = (...lists: unknown[]) =>
  lists.flatMap(it => projectNames(it, { entries: 10_000, length: 253 }));

function projectScope(spec: Fields): VeleroScope {
  const [included, excluded] = ['included', 'excluded'].map(it =>
    namesIn(spec[`${it}Resources`], spec[`${it}NamespaceScopedResources`]),
  );
  const has = (name: RegExp) =>
    (included.length === 0 || included.some(it => name.test(it))) &&
    !excluded.some(it => name.test(it));
  return {
    namespaces: namesIn(spec.includedNamespaces),
    excludedNamespaces: namesIn(spec.excludedNamespaces),
    selectors: [
      spec.labelSelector,
      ...asList(spec.orLabelSelectors, 1000),
    ].flatMap(it => projectSelector(it) ?? []),
    hasPods: has(/^(\*|po|pods?)$/i),
    hasClaims: has(/^(\*|pvc|persistentvolumeclaims?)$/i),
  };
}

/** Projects a Schedule of Velero. */
const projectVeleroSchedule = projector(
  ({
    spec,
    status,
    metadata,
  }): Omit<VeleroScheduleFacts, keyof ObjectFacts> => ({
    scope: projectScope(asRecord(spec.template) ?? {}),
    cron: asText(spec.schedule, 200) ?? '',
    isPaused: spec.paused === true,
    isInvalid: status.phase === 'FailedValidation',
    lastRunAt: asTimestamp(status.lastBackup),
    skippedAt: asTimestamp(status.lastSkipped),
    changedAt: writtenAt(metadata, 'template'),
  }),
);

const BACKUP_OUTCOMES = new Map<unknown, VeleroBackupFacts['outcome']>([
  ['Completed', 'completed'],
  ['PartiallyFailed', 'completed'],
  ['Failed', 'failed'],
  ['FailedValidation', 'failed'],
]);

function projectClasses(annotations: Fields): { classes?: string[] } {
  const classes = Object.keys(annotations)
    .filter(key => key.startsWith(VELERO_CLASS))
    .flatMap(key => asName(annotations[key], 253) ?? []);
  return classes.length > 0 ? { classes } : {};
}

/** Projects a Backup of Velero. Its errors can name other namespaces, so they are not kept. */
const projectVeleroBackup = projector(
  (
    { spec, status, labels, annotations },
    { creationTimestamp = '', deletionTimestamp },
  ): Omit<VeleroBackupFacts, keyof ObjectFacts> => ({
    scope: projectScope(spec),
    schedule: asName(labels['velero.io/schedule-name'], 63),
    location:
      asName(
        spec.storageLocation ?? labels['velero.io/storage-location'],
        253,
      ) ?? 'default',
    outcome: deletionTimestamp ? undefined : BACKUP_OUTCOMES.get(status.phase),
    hasErrors: status.phase === 'PartiallyFailed',
    isRunning:
      !deletionTimestamp &&
      status.phase !== 'Deleting' &&
      !BACKUP_OUTCOMES.has(status.phase),
    startedAt: asTimestamp(status.startTimestamp) ?? creationTimestamp,
    completedAt: asTimestamp(status.completionTimestamp),
    expiresAt: asTimestamp(status.expiration),
    copiesFiles: spec.defaultVolumesToFsBackup === true,
    movesData: spec.snapshotMoveData === true && spec.snapshotVolumes !== false,
    hasResourcePolicy:
      Boolean(spec.resourcePolicy) ||
      'velero.io/global-backup-volume-policy-configmap' in annotations,
    takesSnapshots:
      spec.snapshotMoveData !== true && spec.snapshotVolumes !== false,
    hasNativeSnapshots: asCount(status.volumeSnapshotsAttempted) > 0,
    csiSnapshots: {
      attempted: asCount(status.csiVolumeSnapshotsAttempted),
      completed: asCount(status.csiVolumeSnapshotsCompleted),
    },
    ...projectClasses(annotations),
    operations: asCount(status.backupItemOperationsAttempted),
  }),
);

/** Other providers, such as one for host paths, can store anywhere. */
const CLOUD_PROVIDER = /^(velero\.io\/)?(aws|gcp|azure|alibabacloud)$/;

/** Projects a BackupStorageLocation. */
const projectVeleroLocation = projector(
  ({
    spec,
    status,
    annotations,
  }): Omit<VeleroLocationFacts, keyof ObjectFacts> => {
    const url = asText(asRecord(spec.config)?.s3Url, 512);
    return {
      isUnavailable: status.phase === 'Unavailable',
      isOutside:
        CLOUD_PROVIDER.test(asText(spec.provider, 253) ?? '') &&
        isOutsideCluster(url),
      host: hostOfEndpoint(url),
      ...projectLocation(annotations[ANNOTATION_COPY_LOCATION]),
    };
  },
);

function projectOutcome(
  status: Fields,
): Pick<VeleroResult, 'outcome' | 'message'> {
  if (status.phase === 'Failed' || status.phase === 'Canceled')
    return { outcome: 'failed', message: asText(status.message, 256) };
  if (status.phase !== 'Completed') return { outcome: 'running' };
  const bytes = asCount(asRecord(status.progress)?.totalBytes);
  return { outcome: status.snapshotID && bytes > 0 ? 'copied' : 'empty' };
}

/** Projects a PodVolumeBackup (`files`) or a DataUpload (`mover`). */
const projectVeleroRecord = (method: VeleroResult['method']) =>
  projector(
    (
      { spec, status, labels, annotations },
      { namespace },
    ): Omit<VeleroRecordFacts, keyof ObjectFacts> => ({
      claim: {
        uid: asName(labels['velero.io/pvc-uid'], 63) ?? '',
        namespace:
          asName(spec.sourceNamespace ?? asRecord(spec.pod)?.namespace, 63) ??
          '',
        name:
          asName(spec.sourcePVC ?? annotations['velero.io/pvc-name'], 253) ??
          '',
      },
      result: {
        backupKey:
          asName(labels['velero.io/backup-uid'], 63) ??
          `${namespace}/${asName(labels['velero.io/backup-name'], 63)}`,
        method,
        ...projectOutcome(status),
      },
    }),
  );

/** Reads the annotations of a pod or its template. Velero does not trim the names. */
export function projectVeleroOptIn(annotations: unknown): {
  veleroOptIn?: VeleroOptIn;
} {
  const [included, excluded] = ['', '-excludes'].map(
    suffix =>
      asText(
        asRecord(annotations)?.[`backup.velero.io/backup-volumes${suffix}`],
        2048,
      )?.split(',') ?? [],
  );
  return included.length + excluded.length > 0
    ? { veleroOptIn: { included, excluded } }
    : {};
}

/** The lasting volumes that a Job's containers can write to. */
function projectWritable({
  spec,
  annotations,
}: Parts): CronJobFacts['volumes'] {
  const job = asRecord(asRecord(spec.jobTemplate)?.spec);
  const pod = asRecord(asRecord(job?.template)?.spec) ?? {};
  const mounts = [pod.containers, pod.initContainers].flatMap(containers =>
    projectMounts({ containers }),
  );
  const caches = splitNames(
    asText(annotations[ANNOTATION_CACHE_VOLUMES], 2048)?.toLowerCase() ?? '',
  );
  const writable = asList(pod.volumes, 128).filter(
    it => asRecord(asRecord(it)?.persistentVolumeClaim)?.readOnly !== true,
  );
  return projectVolumes(writable).filter(
    ({ name, claimName, source }) =>
      (claimName ?? source === 'hostPath') &&
      mounts.some(it => it.volume === name && !it.readOnly) &&
      !caches.some(it => it === name || it === claimName),
  );
}

/** Projects a CronJob. Of its Job template, only the volumes are kept. */
const projectCronJob = projector(
  (parts): Omit<CronJobFacts, keyof ObjectFacts> => {
    const { spec, status, annotations, metadata } = parts;
    return {
      cron: asText(spec.schedule, 200) ?? '',
      timeZone: asName(spec.timeZone, 63),
      isSuspended: spec.suspend === true,
      activeJobs: asList(status.active, 2).length,
      changedAt: writtenAt(metadata, 'suspend'),
      volumes: projectWritable(parts),
      scheduledAt: asTimestamp(status.lastScheduleTime),
      succeededAt: asTimestamp(status.lastSuccessfulTime),
      ...projectLocation(annotations[ANNOTATION_COPY_LOCATION]),
    };
  },
);

/** The projectors of other backup tools' resources. */
export const TOOL_PROJECTORS = {
  schedules: projectVeleroSchedule,
  backups: projectVeleroBackup,
  backupstoragelocations: projectVeleroLocation,
  podvolumebackups: projectVeleroRecord('files'),
  datauploads: projectVeleroRecord('mover'),
  cronjobs: projectCronJob,
};
