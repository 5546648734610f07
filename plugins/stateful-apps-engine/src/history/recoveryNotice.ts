import {
  ANNOTATION_ACCEPTED_LOSS,
  describeBackupTime,
  FAILURE_MODES,
  FailureMode,
  hasTrait,
  isRestore,
  RepairRun,
  StatefulSetFacts,
  TimelineEntry,
  titleOfRun,
  wholeSeconds,
} from '../common';
import { Notice } from '../notifications/Finding';
import { restoreMarkOf } from '../status/volumes/restores';

/** An alert that has ended, with its app's history. */
export interface Incident {
  /** `Finding.told` of its last alert. */
  told: string;
  /** When its first alert was sent. Absent for an alert of an early release. */
  alertedAt?: string;
  /** The app's timeline, newest first. */
  timeline: readonly TimelineEntry[];
  /** The app's newest runs. */
  runs?: readonly RepairRun[];
  set: Pick<StatefulSetFacts, 'annotations'>;
}

const isLoss = (reason: string): boolean =>
  hasTrait(reason as FailureMode, 'tells-loss');

/** The entries since the app was last healthy before the alert, newest first. */
function entriesOf({ told, alertedAt, timeline }: Incident): TimelineEntry[] {
  const alerted = timeline.findIndex(
    ({ at, state, reason }) =>
      state &&
      (alertedAt
        ? Date.parse(at) <= Date.parse(alertedAt)
        : `${state} ${reason}` === told),
  );
  const start = timeline.findIndex(
    ({ state }, index) => index > alerted && state === 'healthy',
  );
  return timeline.slice(0, alerted < 0 || start < 0 ? undefined : start);
}

/** An unfinished run may have done most of the work. Its instructions are outdated by now. */
function describeUnfinished(
  entries: readonly TimelineEntry[],
  runs: Incident['runs'],
): string {
  const end = entries.find(it => it.reason === 'RepairNeedsPerson');
  if (!end) return 'It ended without an operation of this plugin.';
  const run = runs?.find(it => it.endedAt === end.at);
  return `${run ? titleOfRun(run) : 'An operation'}: ended unfinished at ${wholeSeconds(end.at)}. Check its remaining steps in History.`;
}

/** The time of the data that a run has restored. `undefined` if it is no restore. */
function dataTimeOf({ request, plan }: RepairRun): string | undefined {
  if (isRestore(plan.finishes?.request ?? request))
    return plan.backup && describeBackupTime(plan.backup);
  const [mark] = plan.steps
    .flatMap(({ action }) =>
      action?.type === 'swap-volumes' ? action.swaps : [],
    )
    .flatMap(swap => restoreMarkOf(swap) ?? []);
  return mark && wholeSeconds(new Date(mark.dataAt * 1000).toISOString());
}

/** What caused an incident, and what ended it. A loss outranks any later problem. */
function reviewOf(incident: Incident) {
  const { told, runs = [], set } = incident;
  const [, reason = ''] = told.split(' ');
  const entries = entriesOf(incident);
  const statuses = entries.filter(it => it.state);
  const cause =
    statuses.find(it => isLoss(it.reason)) ??
    statuses.find(it => it.reason === reason);
  const wasLost = isLoss(cause?.reason ?? reason);
  const run = entries.find(
    it => it.reason === 'RepairDone' && it.at >= (cause?.at ?? ''),
  );
  // A restore sets the annotation too, so only a later one is an operator's.
  const accepted = Date.parse(set.annotations[ANNOTATION_ACCEPTED_LOSS] ?? '');
  const last = Math.max(
    0,
    ...[run, cause].flatMap(it => (it ? Date.parse(wholeSeconds(it.at)) : [])),
  );
  const isAccepted = wasLost && (run ? accepted > last : accepted >= last);
  // A later run, such as the one that accepts the loss, shows that a restore did not end it.
  const ending = run && runs.find(it => it.endedAt === run.at);
  return {
    ...{ reason, entries, cause, wasLost, run },
    acceptedAt: isAccepted
      ? wholeSeconds(new Date(accepted).toISOString())
      : undefined,
    restoredTo:
      wasLost && !isAccepted && ending ? dataTimeOf(ending) : undefined,
  };
}

/** The time of the data, if a restore by this plugin has ended the incident's loss. @internal */
export function restoredTimeOf(incident: Incident): string | undefined {
  return reviewOf(incident).restoredTo;
}

/**
 * A recovery replaces its alert, so it keeps the cause, and says how the
 * incident ended.
 *
 * @internal
 */
export function recoveryNotice(notice: Notice, incident: Incident): Notice {
  const { reason, entries, cause, wasLost, run, acceptedAt, restoredTo } =
    reviewOf(incident);
  const description = [
    cause
      ? `At ${wholeSeconds(cause.at)}: ${cause.sentence}`
      : `Before: ${FAILURE_MODES[reason as FailureMode] ?? `${reason}.`}`,
    run?.sentence,
    restoredTo && `Writes after ${restoredTo} are lost.`,
    acceptedAt &&
      `The loss was accepted at ${acceptedAt}, which restores no data.`,
    !run && !acceptedAt && describeUnfinished(entries, incident.runs),
    `Now: ${notice.description}`,
  ]
    .filter(Boolean)
    .join(' ');
  if (!wasLost) return { ...notice, description };
  return {
    title: `${notice.title}, ${restoredTo ? `and was restored to ${restoredTo}` : 'but data was lost'}`,
    description,
    severity: 'normal',
    tab: 'history',
  };
}
