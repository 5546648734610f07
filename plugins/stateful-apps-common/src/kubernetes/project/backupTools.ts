import { ANNOTATION_COPY_LOCATION } from '../../annotations';
import {
  asCount,
  asList,
  asName,
  asRecord,
  asText,
  asTimestamp,
} from '../../lib/json';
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
import { projectMeta, projectNames, projectSelector } from './metadata';
import { projectLocation } from './snapshots';

type Fields = Record<string, unknown>;
type Parts = Record<'spec' | 'status' | 'labels' | 'annotations', Fields>;

function projector<T>(project: (parts: Parts, facts: ObjectFacts) => T) {
  return (raw: unknown): (ObjectFacts & T) | undefined => {
    const meta = projectMeta(raw, true);
    if (!meta) return undefined;
    const parts = {
      spec: asRecord(meta.object.spec) ?? {},
      status: asRecord(meta.object.status) ?? {},
      labels: asRecord(meta.metadata.labels) ?? {},
      annotations: asRecord(meta.metadata.annotations) ?? {},
    };
    return { ...meta.facts, ...project(parts, meta.facts) };
  };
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
export const projectVeleroSchedule = projector(
  ({ spec, status }): Omit<VeleroScheduleFacts, keyof ObjectFacts> => ({
    scope: projectScope(asRecord(spec.template) ?? {}),
    cron: asText(spec.schedule, 200) ?? '',
    isPaused: spec.paused === true,
    isInvalid: status.phase === 'FailedValidation',
  }),
);

const BACKUP_OUTCOMES = new Map<unknown, VeleroBackupFacts['outcome']>([
  ['Completed', 'completed'],
  ['PartiallyFailed', 'completed'],
  ['Failed', 'failed'],
  ['FailedValidation', 'failed'],
]);

/** Projects a Backup of Velero. Its errors can name other namespaces, so they are not kept. */
export const projectVeleroBackup = projector(
  (
    { spec, status, labels },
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
    startedAt: asTimestamp(status.startTimestamp) ?? creationTimestamp,
    expiresAt: asTimestamp(status.expiration),
    copiesFiles: spec.defaultVolumesToFsBackup === true,
    movesData: spec.snapshotMoveData === true && spec.snapshotVolumes !== false,
    hasResourcePolicy: Boolean(spec.resourcePolicy),
    hasSnapshots:
      asCount(status.volumeSnapshotsAttempted) +
        asCount(status.csiVolumeSnapshotsAttempted) >
      0,
    operations: asCount(status.backupItemOperationsAttempted),
  }),
);

/** Projects a BackupStorageLocation. */
export const projectVeleroLocation = projector(
  ({
    spec,
    status,
    annotations,
  }): Omit<VeleroLocationFacts, keyof ObjectFacts> => ({
    isUnavailable: status.phase === 'Unavailable',
    host: /^(?:\w+:\/\/)?(?:[^/]*@)?(\[.*\]|[^/:]+)/
      .exec(asText(asRecord(spec.config)?.s3Url, 512) ?? '')?.[1]
      .toLowerCase(),
    ...projectLocation(annotations[ANNOTATION_COPY_LOCATION]),
  }),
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
export const projectVeleroRecord = (method: VeleroResult['method']) =>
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

/** Projects a CronJob, without its Job template. */
export const projectCronJob = projector(
  ({ spec, status, annotations }): Omit<CronJobFacts, keyof ObjectFacts> => ({
    cron: asText(spec.schedule, 200) ?? '',
    timeZone: asName(spec.timeZone, 63),
    isSuspended: spec.suspend === true,
    isActive: asList(status.active, 1).length > 0,
    scheduledAt: asTimestamp(status.lastScheduleTime),
    succeededAt: asTimestamp(status.lastSuccessfulTime),
    ...projectLocation(annotations[ANNOTATION_COPY_LOCATION]),
  }),
);
