import { ANNOTATION_COPY_LOCATION } from '../../annotations';
import { asName, asRecord, asText, asTimestamp } from '../../lib/json';
import {
  ClaimFacts,
  SNAPSHOT_KEYS,
  VolumeSnapshotClassFacts,
  VolumeSnapshotFacts,
} from '../../model';
import { projectDriverParameters } from '../snapshotDrivers';
import { projectMeta } from './metadata';
import { projectBytes, projectClaim } from './storage';

function projectSavedClaim(text: unknown): ClaimFacts | undefined {
  try {
    return typeof text === 'string'
      ? projectClaim(JSON.parse(text))
      : undefined;
  } catch {
    return undefined;
  }
}

/** The annotation has the form `container=image,container=image`. */
function projectImages(text: unknown): Pick<VolumeSnapshotFacts, 'images'> {
  const pairs = asText(text, 4096)?.split(',');
  return pairs
    ? { images: Object.fromEntries(pairs.map(it => it.split('='))) }
    : {};
}

function projectLocation(
  value: unknown,
): Pick<VolumeSnapshotClassFacts, 'copyLocation'> {
  if (value === undefined) return {};
  const text = String(value).trim().toLowerCase();
  const known = (['volume', 'node', 'storage', 'remote'] as const).find(
    it => it === text,
  );
  return { copyLocation: known ?? 'invalid' };
}

function projectAuto(
  annotations: Record<string, unknown> = {},
): Pick<VolumeSnapshotFacts, 'auto'> {
  const installation = asName(annotations[SNAPSHOT_KEYS.installation], 128);
  const claimUid = asName(annotations[SNAPSHOT_KEYS.claimUid], 128);
  const setSize = Number(annotations[SNAPSHOT_KEYS.setSize]);
  const isScheduled = annotations[SNAPSHOT_KEYS.trigger] === 'schedule';
  return isScheduled && installation && claimUid && setSize > 0
    ? { auto: { installation, claimUid, setSize } }
    : {};
}

/** Projects a VolumeSnapshot. */
export function projectVolumeSnapshot(
  raw: unknown,
): VolumeSnapshotFacts | undefined {
  const meta = projectMeta(raw, true);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec);
  const status = asRecord(meta.object.status);
  const annotations = asRecord(meta.metadata.annotations);
  const [schedule, when] = ['schedule', 'when'].map(key =>
    asName(
      asRecord(meta.metadata.labels)?.[`snapscheduler.backube/${key}`],
      63,
    ),
  );
  return {
    ...meta.facts,
    claim: asName(asRecord(spec?.source)?.persistentVolumeClaimName, 253),
    className: asName(spec?.volumeSnapshotClassName, 253),
    isReady: status?.readyToUse === true,
    takenAt: asTimestamp(status?.creationTime) ?? meta.facts.creationTimestamp,
    restoreBytes: projectBytes({ storage: status?.restoreSize }),
    error: asText(asRecord(status?.error)?.message, 256),
    set: asName(annotations?.[SNAPSHOT_KEYS.set], 63),
    appUid: asName(annotations?.[SNAPSHOT_KEYS.appUid], 128),
    revision: asName(annotations?.[SNAPSHOT_KEYS.revision], 253),
    ...(annotations?.[SNAPSHOT_KEYS.stopped] === 'true' && {
      isOfStoppedApp: true,
    }),
    ...(annotations?.[SNAPSHOT_KEYS.unhealthy] === 'true' && {
      isOfUnhealthyApp: true,
    }),
    ...projectImages(annotations?.[SNAPSHOT_KEYS.images]),
    savedClaim: projectSavedClaim(annotations?.[SNAPSHOT_KEYS.claim]),
    ...projectAuto(annotations),
    ...(schedule && when && { scheduledSet: `${schedule}-${when}` }),
    ...(Boolean(status?.boundVolumeSnapshotContentName) && { isBound: true }),
    ...(asTimestamp(status?.creationTime) && { isCut: true }),
  };
}

/** Projects a VolumeSnapshotClass. */
export function projectVolumeSnapshotClass(
  raw: unknown,
): VolumeSnapshotClassFacts | undefined {
  const meta = projectMeta(raw, false);
  if (!meta) return undefined;
  const annotations = asRecord(meta.metadata.annotations);
  const driver = asName(meta.object.driver, 253) ?? '';
  return {
    ...meta.facts,
    driver,
    ...projectDriverParameters(driver, meta.object.parameters),
    ...projectLocation(annotations?.[ANNOTATION_COPY_LOCATION]),
    isDefault:
      annotations?.['snapshot.storage.kubernetes.io/is-default-class'] ===
      'true',
    deletionPolicy: asName(meta.object.deletionPolicy, 63) ?? 'Delete',
  };
}
