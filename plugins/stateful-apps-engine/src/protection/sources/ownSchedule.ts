import {
  ANNOTATION_BACKUP_SCHEDULE,
  asSentence,
  parseBackupSchedule,
  SnapshotScheduleInputs,
} from '../../common';
import { AssessContext } from '../../status/context';
import { Gap, Report } from '../evidence/Source';

/** Consul's backup schedule, or another app's snapshot schedule. */
type OwnSchedule = Pick<
  SnapshotScheduleInputs,
  'state' | 'status' | 'error' | 'lastError' | 'timing'
> & {
  saves: 'backup' | 'snapshot';
  /** Why a schedule would not protect the app, with the fix. */
  obstacle?: string;
};

/** The type of the schedule in the app's annotation. */
export function annotatedSchedule({ set }: AssessContext) {
  const text = set.annotations[ANNOTATION_BACKUP_SCHEDULE];
  return text === undefined ? undefined : parseBackupSchedule(text).type;
}

function whyFailing(own: OwnSchedule): string | undefined {
  const { state, saves, status, error, lastError } = own;
  if (state === 'invalid')
    return `The schedule is invalid, so a default runs, and no ${saves} expires. ${error}`;
  if (status?.state === 'failed')
    return `The last ${saves} failed${lastError ? `: ${asSentence(lastError)}` : '.'}`;
  return status?.state === 'overdue'
    ? `The scheduled ${saves} is overdue.`
    : undefined;
}

function describeNextRun({ saves, timing }: OwnSchedule, now: number): string {
  const { isRunning, nextAt } = timing ?? {};
  if (isRunning) return ` The next ${saves} has not finished yet.`;
  if (!nextAt) return '';
  return Date.parse(nextAt) > now
    ? ` The next ${saves} starts at ${nextAt}.`
    : ` The next ${saves} is due.`;
}

/** Why the next run is awaited, if the copies do not cover the app. */
function whyPending(own: OwnSchedule, now: number): string {
  const { saves, status } = own;
  if (!status) return 'The status of the schedule has not been read yet.';
  const next = describeNextRun(own, now);
  if (status.state !== 'none')
    return `No scheduled set covers all of the present PVCs yet.${next}`;
  return status.lastAt
    ? `The newest scheduled ${saves} is older than the schedule promises.${next}`
    : `The app has no scheduled ${saves}.${next}`;
}

function gapOf(context: AssessContext, own: OwnSchedule): Gap {
  const { state, saves, obstacle } = own;
  if (state === 'off' && obstacle)
    return { code: 'NotSchedulable', reason: obstacle };
  if (state === 'off')
    return {
      code: 'NotScheduled',
      reason:
        annotatedSchedule(context) === 'off'
          ? 'The schedule is off. Set a schedule.'
          : `No ${saves}s are scheduled. Set a schedule.`,
    };
  const failure = whyFailing(own);
  return failure
    ? { code: 'ScheduleFailing', reason: failure }
    : {
        code: 'RunPending',
        reason: whyPending(own, context.now),
        isPending: true,
      };
}

/** The gap and the timing of one of this plugin's schedules. */
export function reportOwnSchedule(
  context: AssessContext,
  own: OwnSchedule,
): Pick<Report, 'gaps' | 'isScheduled' | 'schedule'> {
  const isScheduled = own.state !== 'off';
  return {
    gaps: [gapOf(context, own)],
    isScheduled,
    schedule: isScheduled ? own.timing : undefined,
  };
}
