import { ANNOTATION_COPY_LOCATION } from '../../annotations';
import { wholeSeconds } from '../../lib/format';
import { asName, asRecord, asText, asTimestamp } from '../../lib/json';
import {
  ClaimFacts,
  SNAPSHOT_KEYS,
  TEST_KEYS,
  SnapshotContentFacts,
  VolumeSnapshotClassFacts,
  VolumeSnapshotFacts,
} from '../../model';
import { projectDriverParameters } from '../snapshotDrivers';
import { VELERO_CLASS } from '../veleroScope';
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

/** Reads the value of `stateful-apps.io/data-lost-at`. @internal */
export function parseLostAt(seconds: unknown): string | undefined {
  return /^\d{1,10}$/.test(String(seconds))
    ? wholeSeconds(new Date(Number(seconds) * 1000).toISOString())
    : undefined;
}

/** Reads the value of `stateful-apps.io/copy-location`. */
export function projectLocation(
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

/**
 * An import can carry every annotation of its original, or forged ones. They say
 * which data it holds, but never that the app or its schedule took it.
 */
function asImport(
  {
    appUid: _uid,
    auto: _auto,
    copyLocation: _at,
    veleroBackup: _backup,
    ...facts
  }: VolumeSnapshotFacts,
  importedFrom: string,
  annotations: Record<string, unknown> = {},
): VolumeSnapshotFacts {
  const { name, set = facts.scheduledSet, takenAt = '' } = facts;
  const named =
    set && name.endsWith(`-${set}`)
      ? name.slice(0, -set.length - 1)
      : undefined;
  // A driver that cannot list its snapshots reports the time of the import, and no size.
  const statedAt = asTimestamp(annotations[SNAPSHOT_KEYS.takenAt]) ?? '';
  return {
    ...facts,
    importedFrom,
    claim: asName(annotations[SNAPSHOT_KEYS.sourceClaim], 253) ?? named,
    ...(Date.parse(statedAt) < Date.parse(takenAt) && { takenAt: statedAt }),
    restoreBytes:
      facts.restoreBytes ||
      projectBytes({ storage: annotations[SNAPSHOT_KEYS.restoreSize] }),
  };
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
  const [schedule, when, veleroBackup] = [
    'snapscheduler.backube/schedule',
    'snapscheduler.backube/when',
    'velero.io/backup-name',
  ].map(key => asName(asRecord(meta.metadata.labels)?.[key], 63));
  const lostAt = parseLostAt(annotations?.[SNAPSHOT_KEYS.lostAt]);
  const contentName = asName(status?.boundVolumeSnapshotContentName, 253);
  const source = asRecord(spec?.source);
  const facts: VolumeSnapshotFacts = {
    ...meta.facts,
    claim: asName(source?.persistentVolumeClaimName, 253),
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
    ...(lostAt && { lostAt }),
    ...projectImages(annotations?.[SNAPSHOT_KEYS.images]),
    savedClaim: projectSavedClaim(annotations?.[SNAPSHOT_KEYS.claim]),
    ...projectAuto(annotations),
    ...(schedule && when && { scheduledSet: `${schedule}-${when}` }),
    ...projectLocation(annotations?.[ANNOTATION_COPY_LOCATION]),
    // A restored PVC has that label too, and a tool can copy it to a snapshot.
    ...(veleroBackup &&
      meta.facts.name.startsWith('velero-') && { veleroBackup }),
    ...(contentName && { isBound: true, contentName }),
    ...(asTimestamp(status?.creationTime) && { isCut: true }),
  };
  const content = asName(source?.volumeSnapshotContentName, 253);
  return content ? asImport(facts, content, annotations) : facts;
}

/** A content has its time in nanoseconds. Its snapshot has whole seconds. */
function projectNanoseconds(value: unknown): string | undefined {
  const date = new Date(
    typeof value === 'number' && value > 0 ? value / 1e6 : NaN,
  );
  return Number.isNaN(date.getTime())
    ? undefined
    : wholeSeconds(date.toISOString());
}

/** Projects a VolumeSnapshotContent. */
export function projectSnapshotContent(
  raw: unknown,
): SnapshotContentFacts | undefined {
  const meta = projectMeta(raw, false);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec) ?? {};
  const status = asRecord(meta.object.status) ?? {};
  const ref = asRecord(spec.volumeSnapshotRef) ?? {};
  const given = asRecord(spec.source)?.snapshotHandle;
  const size = status.restoreSize;
  return {
    ...meta.facts,
    driver: asName(spec.driver, 253) ?? '',
    handle: asName(given ?? status.snapshotHandle, 1024),
    className: asName(spec.volumeSnapshotClassName, 253),
    volumeMode: asName(spec.sourceVolumeMode, 63),
    snapshot: {
      namespace: asName(ref.namespace, 63) ?? '',
      name: asName(ref.name, 253) ?? '',
      uid: asName(ref.uid, 128),
    },
    isRetained: spec.deletionPolicy === 'Retain',
    isPreProvisioned: given !== undefined,
    isReady: status.readyToUse === true,
    takenAt:
      projectNanoseconds(status.creationTime) ?? meta.facts.creationTimestamp,
    restoreBytes: typeof size === 'number' && size > 0 ? size : undefined,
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
    ...(/^\s*true\s*$/i.test(String(annotations?.[TEST_KEYS.allow])) && {
      allowsTests: true,
    }),
    ...projectLocation(annotations?.[ANNOTATION_COPY_LOCATION]),
    isDefault:
      annotations?.['snapshot.storage.kubernetes.io/is-default-class'] ===
      'true',
    ...(VELERO_CLASS in (asRecord(meta.metadata.labels) ?? {}) && {
      isVeleroDefault: true,
    }),
    deletionPolicy: asName(meta.object.deletionPolicy, 63) ?? 'Delete',
  };
}
