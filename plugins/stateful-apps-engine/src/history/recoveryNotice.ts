import {
  ANNOTATION_ACCEPTED_LOSS,
  FAILURE_MODES,
  FailureMode,
  hasTrait,
  RepairRun,
  StatefulSetFacts,
  TimelineEntry,
  titleOfRun,
  wholeSeconds,
} from '../common';
import { Notice } from '../notifications/Finding';

interface Incident {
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

/** A restore sets the annotation too, so only a later one is an operator's. */
function describeEnd(
  { set, runs }: Incident,
  cause: TimelineEntry | undefined,
  run: TimelineEntry | undefined,
  wasLost: boolean,
  entries: readonly TimelineEntry[],
): string[] {
  const accepted = Date.parse(set.annotations[ANNOTATION_ACCEPTED_LOSS] ?? '');
  const last = Math.max(
    0,
    ...[run, cause].flatMap(it => (it ? Date.parse(wholeSeconds(it.at)) : [])),
  );
  const isAccepted = wasLost && (run ? accepted > last : accepted >= last);
  if (!run && !isAccepted) return [describeUnfinished(entries, runs)];
  return [
    ...(run ? [run.sentence] : []),
    ...(isAccepted
      ? [
          `The loss was accepted at ${wholeSeconds(new Date(accepted).toISOString())}, which restores no data.`,
        ]
      : []),
  ];
}

/**
 * A recovery replaces its alert, so it keeps the cause, and says how the
 * incident ended. A loss outranks any later problem of the same incident.
 *
 * @internal
 */
export function recoveryNotice(notice: Notice, incident: Incident): Notice {
  const [, reason] = incident.told.split(' ');
  const entries = entriesOf(incident);
  const statuses = entries.filter(it => it.state);
  const cause =
    statuses.find(it => isLoss(it.reason)) ??
    statuses.find(it => it.reason === reason);
  const wasLost = isLoss(cause?.reason ?? reason);
  const run = entries.find(
    it => it.reason === 'RepairDone' && it.at >= (cause?.at ?? ''),
  );
  const description = [
    cause
      ? `At ${wholeSeconds(cause.at)}: ${cause.sentence}`
      : `Before: ${FAILURE_MODES[reason as FailureMode] ?? `${reason}.`}`,
    ...describeEnd(incident, cause, run, wasLost, entries),
    `Now: ${notice.description}`,
  ].join(' ');
  return wasLost
    ? {
        title: `${notice.title}, but data was lost`,
        description,
        severity: 'normal',
        tab: 'history',
      }
    : { ...notice, description };
}
