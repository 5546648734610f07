import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_DATA_VOLUMES,
  asSentence,
  BackupStatus,
  memoize,
  parseBackupSchedule,
  Protection,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isLive } from '../contextQueries';
import { snapshotClassFor, usableSnapshots } from '../volumes/snapshots';
import {
  appData,
  declaredTool,
  NO_SNAPSHOT_CRDS,
  scheduledEvidence,
  toolEvidence,
} from './snapshotEvidence';

/** The reason for a state, or nothing if the app is not in it. */
type Rule = (context: AssessContext) => string | undefined;

/** The type of the schedule in the app's annotation. */
export function annotatedSchedule({ set }: AssessContext) {
  const text = set.annotations[ANNOTATION_BACKUP_SCHEDULE];
  return text === undefined ? undefined : parseBackupSchedule(text).type;
}

/** Consul's backup schedule, or another app's snapshot schedule. */
function scheduleOf(context: AssessContext): {
  state: 'off' | 'active' | 'invalid';
  saves: 'backup' | 'snapshot';
  status?: BackupStatus;
  error?: string;
  lastError?: string;
} {
  const { backups, snapshotSchedule } = context.inputs;
  if (context.set.app.kind !== 'consul') {
    return snapshotSchedule && !snapshotSchedule.unsupported
      ? { ...snapshotSchedule, saves: 'snapshot' }
      : { state: 'off', saves: 'snapshot' };
  }
  const shared = { saves: 'backup', status: backups?.status } as const;
  if (backups?.isScheduled) return { ...shared, state: 'active' };
  const annotated = annotatedSchedule(context);
  // An invalid default shows only in the status, as overdue.
  const isInvalid = annotated
    ? annotated !== 'off'
    : shared.status?.state === 'overdue';
  return { ...shared, state: backups && isInvalid ? 'invalid' : 'off' };
}

/** Why no snapshot can have all of the data, with the fix. */
function whyNotOnClaims(context: AssessContext): string | undefined {
  const { claims, offClaims, isInMemory } = appData(context);
  const unlessCache = `If the app has no data to keep, set the annotation ${ANNOTATION_DATA_VOLUMES}=none.`;
  if (isInMemory)
    return `${context.set.workload?.image?.name} saves nothing to disk, so no snapshot has its data. Enable its persistence. ${unlessCache}`;
  const volume =
    claims.length > 0 ? offClaims.find(it => it.holdsData) : offClaims[0];
  return (
    volume &&
    `"${volume.name}" is not on a PVC, so no snapshot can save it. Move the data to a PVC. ${unlessCache}`
  );
}

/** Why a schedule would not protect the app, with the fix. */
export function whyNotSchedulable(context: AssessContext): string | undefined {
  const { backups, snapshots, snapshotSchedule } = context.inputs;
  if (context.set.app.kind === 'consul') {
    return backups
      ? undefined
      : 'Backups are not enabled for this app. Ask an administrator to set up statefulApps.backups.';
  }
  const missing =
    snapshots?.unreadable ??
    snapshotSchedule?.unsupported ??
    appData(context)
      .claims.flatMap(name => context.claims.get(name) ?? [])
      .map(claim => snapshotClassFor(context, claim).missing)
      .find(Boolean);
  return (
    whyNotOnClaims(context) ??
    (missing
      ? `${missing} Ask a cluster administrator for storage with snapshots, or use the app's own backup tool.`
      : snapshotSchedule?.disabled)
  );
}

/** Why snapshots of all PVCs may still not bring the data back. */
function doubtAbout(
  context: AssessContext,
  snapshots: readonly VolumeSnapshotFacts[],
): string | undefined {
  const { isSplit, offClaims } = appData(context);
  const stateVolumes = `name the volumes with data in the annotation ${ANNOTATION_DATA_VOLUMES}.`;
  if (isSplit && !snapshots.every(it => it.isOfStoppedApp))
    return `A replica's data is on several PVCs, which were saved at different moments. Use the app's own backup tool. If only one PVC has data, ${stateVolumes}`;
  return offClaims.length > 0
    ? `The PVCs have snapshots, but "${offClaims[0].name}" may hold data too, and is not on a PVC. If it holds none, ${stateVolumes}`
    : undefined;
}

/** The current snapshots of all PVCs with data, and who takes them. */
const findEvidence = memoize((context: AssessContext) => {
  if (whyNotOnClaims(context)) return undefined;
  const scheduled = scheduledEvidence(context);
  if (scheduled) return { snapshots: scheduled, what: 'Scheduled snapshots' };
  const snapshots = toolEvidence(context);
  const tool = snapshots?.every(it => it.scheduledSet)
    ? 'snapscheduler'
    : declaredTool(context);
  return snapshots && { snapshots, what: `Snapshots by ${tool}` };
});

const noData: Rule = context => {
  const { claims, offClaims, isInMemory } = appData(context);
  // Only its PVCs show whether an app without replicas has data.
  const isKnown =
    context.slots.length > 0 || isLive(context, 'persistentvolumeclaims');
  return isKnown && !isInMemory && claims.length + offClaims.length === 0
    ? 'No volume holds data.'
    : undefined;
};

/** Sets that retention leaves cost storage until someone deletes them. */
function describeSurplus({ inputs }: AssessContext): string {
  const { maxSets = Infinity } = inputs.snapshotSchedule ?? {};
  const { size } = new Set(
    inputs.snapshots?.items.flatMap(it => (it.auto ? it.set : [])),
  );
  // One more set exists between its creation and the next deletion.
  return size > maxSets + 1
    ? ` ${size} scheduled sets exist, and retention keeps at most ${maxSets}. The others are of earlier volumes or another installation, or their deletion failed.`
    : '';
}

const covered: Rule = context => {
  const { state, saves, status } = scheduleOf(context);
  if (saves === 'backup' && state === 'active' && status?.state === 'ok')
    return 'Backups are scheduled and verified.';
  const found = findEvidence(context);
  if (!found || doubtAbout(context, found.snapshots)) return undefined;
  const policies = found.snapshots.map(
    ({ className }) =>
      context.inputs.snapshots?.classes?.find(it => it.name === className)
        ?.deletionPolicy,
  );
  const loss =
    (policies.includes('Delete') && ', and are lost with the namespace') ||
    (policies.includes(undefined) && ', and may be lost with the namespace') ||
    '';
  return `${found.what} cover all data. They are in this cluster${loss}.${describeSurplus(context)}`;
};

const failing: Rule = context => {
  const { state, saves, status, error, lastError } = scheduleOf(context);
  if (state === 'off') return undefined;
  if (state === 'invalid')
    return `The schedule is invalid. ${error ?? 'Set another one.'}`;
  if (status?.state === 'failed')
    return `The last ${saves} failed${lastError ? `: ${asSentence(lastError)}` : '.'}`;
  return status?.state === 'overdue'
    ? `The scheduled ${saves} is overdue.`
    : undefined;
};

function whyUnreadable(context: AssessContext): string | undefined {
  const { snapshots } = context.inputs;
  if (!isLive(context, 'persistentvolumeclaims'))
    return "The app's PVCs cannot be read at the moment.";
  if (!snapshots) return 'The VolumeSnapshots have not been read yet.';
  return snapshots.unreadable === NO_SNAPSHOT_CRDS
    ? undefined
    : snapshots.unreadable;
}

function whyPending(context: AssessContext): string | undefined {
  const { state, saves, status } = scheduleOf(context);
  if (state !== 'active') return undefined;
  if (!status) return 'The status of the schedule has not been read yet.';
  return status.state === 'none'
    ? `The first scheduled ${saves} has not finished yet.`
    : 'No scheduled set covers all of the present PVCs yet.';
}

const unknown: Rule = context => {
  const found = findEvidence(context);
  if (found) return doubtAbout(context, found.snapshots);
  const { kind, consul } = context.set.app;
  const tool =
    declaredTool(context) ?? (consul?.snapshotAgent && 'A snapshot agent');
  const declared = tool ? `${tool} is declared, not verified.` : undefined;
  if (kind === 'consul') return whyPending(context) ?? declared;
  if (whyNotOnClaims(context)) return declared;
  return whyUnreadable(context) ?? whyPending(context) ?? declared;
};

function whyUnprotected(context: AssessContext): string {
  const obstacle = whyNotSchedulable(context);
  if (obstacle) return obstacle;
  return annotatedSchedule(context) === 'off'
    ? 'The schedule is off. Set a schedule.'
    : `No ${scheduleOf(context).saves}s are scheduled. Set a schedule.`;
}

/** The first match wins. */
const RULES = [
  ['no-data', noData],
  ['protected', covered],
  ['failing', failing],
  ['unknown', unknown],
] as const;

/**
 * Whether the app's data can be brought back. Replicas are no evidence, because
 * they copy a mistaken deletion. A manual snapshot only sets `newestAt`.
 */
export const protectionOf = memoize((context: AssessContext): Protection => {
  const [newestAt] = [
    context.inputs.backups?.status?.lastAt,
    usableSnapshots(context)[0]?.takenAt,
  ]
    .flatMap(it => it ?? [])
    .sort((a, b) => Date.parse(b) - Date.parse(a));
  const newest = newestAt ? { newestAt } : {};
  for (const [state, rule] of RULES) {
    const reason = rule(context);
    if (reason) return { state, reason, ...newest };
  }
  return { state: 'unprotected', reason: whyUnprotected(context), ...newest };
});
