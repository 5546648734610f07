import {
  ANNOTATION_BACKUP_SCHEDULE,
  appUidOf,
  asSentence,
  BackupStatus,
  memoize,
  parseBackupSchedule,
  Protection,
  ProtectionSchedule,
  RestoreTrial,
} from '../common';
import { AssessContext } from '../status/context';
import { isLive } from '../status/contextQueries';
import { findLosses } from '../status/losses/findLosses';
import {
  snapshotClassFor,
  usableSnapshots,
  whyNeverRestored,
} from '../status/volumes/snapshots';
import { snapshotStorage } from '../status/volumes/snapshotStorage';
import { covers, Gap } from './Copy';
import { currentCopies } from './currentCopies';
import { describeRetention } from './describeRetention';
import { whyNotOnClaims } from './doubts';
import { judgeCopies } from './judgeCopies';
import { hasLostData } from '../status/losses/openLoss';
import { appData, declaredTool, NO_SNAPSHOT_CRDS } from './snapshotEvidence';
import { findGap, toolReports, toolStatuses } from './sources/toolReports';
import { veleroCopyTimes } from './sources/velero/velero';
import { restoresOfLosses } from './sources/velero/restores';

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
  timing?: ProtectionSchedule;
} {
  const { backups, snapshotSchedule } = context.inputs;
  if (context.set.app.kind !== 'consul') {
    return snapshotSchedule && !snapshotSchedule.unsupported
      ? { ...snapshotSchedule, saves: 'snapshot' }
      : { state: 'off', saves: 'snapshot' };
  }
  const { status, error, lastError, isScheduled, timing } = backups ?? {};
  const active = isScheduled ? 'active' : 'off';
  return {
    saves: 'backup',
    status,
    error,
    lastError,
    timing,
    state: error ? 'invalid' : active,
  };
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
    appData(context)
      .claims.map(claim => snapshotStorage(context, { claim }).whyUnusable)
      .find(Boolean) ??
    (missing
      ? `${missing} Ask a cluster administrator for storage with snapshots, or use the app's own backup tool.`
      : snapshotSchedule?.disabled)
  );
}

const noData: Rule = context => {
  const { claims, offClaims, isInMemory } = appData(context);
  // Only its PVCs show whether an app without replicas has data.
  const isKnown =
    context.slots.length > 0 || isLive(context, 'persistentvolumeclaims');
  return isKnown && !isInMemory && claims.length + offClaims.length === 0
    ? 'No volume holds data.'
    : undefined;
};

/** A schedule that is set can still be changed or turned off. */
function isSchedulable(context: AssessContext): boolean {
  return (
    scheduleOf(context).state !== 'off' ||
    (annotatedSchedule(context) ?? 'off') !== 'off' ||
    !(noData(context) ?? whyNotSchedulable(context))
  );
}

const failing: Rule = context => {
  const { state, saves, status, error, lastError } = scheduleOf(context);
  if (state === 'off') return undefined;
  if (state === 'invalid')
    return `The schedule is invalid, so a default runs, and no ${saves} expires. ${error}`;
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

function describeNextRun(context: AssessContext): string {
  const { saves, timing: { isRunning, nextAt } = {} } = scheduleOf(context);
  if (isRunning) return ` The next ${saves} has not finished yet.`;
  if (!nextAt) return '';
  return Date.parse(nextAt) > context.now
    ? ` The next ${saves} starts at ${nextAt.slice(0, 16).replace('T', ' ')} UTC.`
    : ` The next ${saves} is due.`;
}

/** Why the next scheduled run is awaited. */
function whyPending(context: AssessContext): string | undefined {
  const { state, saves, status } = scheduleOf(context);
  if (saves === 'snapshot' && whyNotOnClaims(context)) return undefined;
  const { copies, volumes } = currentCopies(context);
  const uncovered = volumes?.find(({ name }) =>
    copies.every(it => !covers(it, name)),
  );
  if (state !== 'active')
    return uncovered && copies[0].snapshot && !copies[0].snapshot.auto
      ? `${copies[0].source} do not cover ${uncovered.name} yet.`
      : undefined;
  if (!status) return 'The status of the schedule has not been read yet.';
  const next = describeNextRun(context);
  if (status.state !== 'none')
    return `No scheduled set covers all of the present PVCs yet.${next}`;
  return status.lastAt
    ? `The newest scheduled ${saves} is older than the schedule promises.${next}`
    : `The app has no scheduled ${saves}.${next}`;
}

const unreadable: Rule = context =>
  context.set.app.kind === 'consul' || whyNotOnClaims(context)
    ? undefined
    : whyUnreadable(context);

const declared: Rule = context => {
  const { consul } = context.set.app;
  const tool =
    declaredTool(context) ?? (consul?.snapshotAgent && 'A snapshot agent');
  const isRead =
    tool &&
    toolReports(context).some(it =>
      it.name.toLowerCase().startsWith(`${tool.toLowerCase()} `),
    );
  return tool && !isRead ? `${tool} is declared, not verified.` : undefined;
};

function whyUnprotected(context: AssessContext): string {
  const obstacle =
    (!whyNotOnClaims(context) &&
      findGap(toolReports(context), 'idle')?.reason) ||
    whyNotSchedulable(context);
  if (obstacle) return obstacle;
  return annotatedSchedule(context) === 'off'
    ? 'The schedule is off. Set a schedule.'
    : `No ${scheduleOf(context).saves}s are scheduled. Set a schedule.`;
}

type Judged = Pick<Protection, 'state' | 'reason' | 'isPending'>;

/** Copies since a loss lack the lost data, so they are no evidence. */
function judgeLoss(context: AssessContext): Judged | undefined {
  if (!hasLostData(context)) return undefined;
  return {
    state: scheduleOf(context).state === 'off' ? 'unprotected' : 'failing',
    reason:
      'The app has lost data, which no later copy has. Restore the data, or accept the loss.',
  };
}

function judgeGap(
  context: AssessContext,
  state: Exclude<Gap['state'], 'idle'>,
): Judged | undefined {
  const { reason, isPending } = findGap(toolReports(context), state) ?? {};
  return reason
    ? { state, reason, ...(isPending && { isPending }) }
    : undefined;
}

/** What another tool may have saved, unless this plugin's own evidence says more. */
function judgeUnknownTool(context: AssessContext): Judged | undefined {
  const found = judgeGap(context, 'unknown');
  return found &&
    !whyPending(context) &&
    (context.inputs.cronJob || !whyNotOnClaims(context))
    ? found
    : undefined;
}

/** The first match wins. */
function judge(context: AssessContext): Judged {
  const when = (state: Protection['state'], rule: Rule) => {
    const reason = rule(context);
    return reason ? { state, reason } : undefined;
  };
  const settled = judgeLoss(context) ?? when('no-data', noData);
  if (settled) return settled;
  const copies = judgeCopies(context);
  if (copies?.state === 'protected') return copies;
  const found =
    when('failing', failing) ??
    judgeGap(context, 'failing') ??
    (copies?.state === 'unknown' ? copies : judgeUnknownTool(context)) ??
    copies ??
    when('unknown', unreadable);
  if (found) return found;
  const pending = when('unknown', whyPending);
  if (pending) return { ...pending, isPending: true };
  return (
    when('unknown', declared) ?? {
      state: 'unprotected',
      reason: whyUnprotected(context),
    }
  );
}

/** Consul is restored from its backups, so only etcd is left. */
function describeRestoreByHand(context: AssessContext): string {
  const { set } = context;
  return set.app.kind !== 'consul' &&
    whyNeverRestored(set) &&
    usableSnapshots(context).length > 0
    ? ' You restore these snapshots by hand: see dist-packages/docs/snapshots.md#restore-etcd.'
    : '';
}

/** A trial of an earlier app of this name shows nothing about this app's copies. */
function lastRestoreOf({
  set,
  inputs,
}: AssessContext): RestoreTrial | undefined {
  if (!inputs.restoreTrial) return undefined;
  const { setUid, ...trial } = inputs.restoreTrial;
  const isOwn = setUid
    ? setUid === appUidOf(set)
    : Date.parse(trial.triedAt) >= Date.parse(set.creationTimestamp ?? '');
  return isOwn ? trial : undefined;
}

/**
 * Whether the app's data can be brought back. Replicas are no evidence, because
 * they copy a mistaken deletion. A manual snapshot only sets `newestAt`.
 */
export const protectionOf = memoize((context: AssessContext): Protection => {
  const restores = restoresOfLosses(context, findLosses(context));
  const [newestAt] = [
    context.inputs.backups?.status?.lastAt,
    usableSnapshots(context)[0]?.takenAt,
    context.inputs.cronJob?.job?.succeededAt,
    ...new Set(veleroCopyTimes(context)),
    ...restores.map(it => it.takenAt),
  ]
    .flatMap(it => it ?? [])
    .sort((a, b) => Date.parse(b) - Date.parse(a));
  const judged = judge(context);
  const { timing: schedule, state } = scheduleOf(context);
  const lastRestore = lastRestoreOf(context);
  const { survives, volumes } = currentCopies(context);
  const tools = judged.state === 'no-data' ? [] : toolStatuses(context);
  return {
    ...judged,
    reason:
      judged.reason +
      describeRestoreByHand(context) +
      describeRetention(context),
    ...(newestAt && { newestAt }),
    ...(schedule && state !== 'off'
      ? { schedule }
      : isSchedulable(context) && { isSchedulable: true }),
    ...(lastRestore && { lastRestore }),
    ...(survives && !hasLostData(context) && { survives, volumes }),
    ...(tools.length > 0 && { tools }),
    ...(restores.length > 0 && { restores }),
  };
});
