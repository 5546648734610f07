import {
  CronJobFacts,
  ToolTiming,
  VeleroBackupFacts,
  VeleroScheduleFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { longestIntervalMs } from '../scheduler/longestInterval';
import { dueAfter, parseCron } from './dueAfter';

const HOUR_MS = 3_600_000;
/** The most that a run is allowed beyond the usual grace, also if no earlier run shows its duration. */
const MAX_RUN_HOURS = 24;
/** No time zone is further from UTC. */
const MAX_OFFSET_HOURS = 14;

/** The first due time after another, both in milliseconds since the epoch. */
type Due = (after: number) => number;

const toText = (ms: number) => new Date(ms).toISOString();

function dueOf(text: string, zone?: string, offsetMs = 0): Due {
  return after =>
    Number.isNaN(after)
      ? NaN
      : Date.parse(dueAfter(text, toText(after + offsetMs), zone) ?? '') -
        offsetMs;
}

/** The time since the last due time, to within an hour. */
function sinceDue(due: Due, at: number, maxHours: number): number | undefined {
  for (let hours = 1; hours <= maxHours; hours += 1) {
    const found = due(at - hours * HOUR_MS);
    if (found <= at) return at - found;
  }
  return undefined;
}

/** Without `timeZone`, the controller's own zone applies. Only the time of a run shows it. */
function offsetOf({ cron, timeZone, scheduledAt }: CronJobFacts): number {
  const { zone = timeZone, fields } = parseCron(cron);
  if (zone || !scheduledAt || fields.startsWith('@every')) return 0;
  const [due, at] = [dueOf(cron), Date.parse(scheduledAt)];
  const ahead = due(at - 1000) - at;
  if (!(ahead > 0)) return 0;
  const behind = sinceDue(due, at, MAX_OFFSET_HOURS) ?? Infinity;
  const offset = ahead < behind ? ahead : -behind;
  return Math.abs(offset) <= MAX_OFFSET_HOURS * HOUR_MS ? offset : 0;
}

function timingOf(
  text: string,
  due: Due,
  times: { lastAt: number; restartAt: number; runMs?: number },
): ToolTiming | undefined {
  const { lastAt, restartAt, runMs } = times;
  const dueAt = due(lastAt);
  if (Number.isNaN(dueAt)) return undefined;
  const { fields: expression } = parseCron(text);
  return {
    text,
    intervalMs: expression.startsWith('@every')
      ? dueAt - lastAt
      : longestIntervalMs({ type: 'cron', expression }),
    dueAt: toText(dueAt),
    ...(restartAt > dueAt && { restartAt: toText(restartAt) }),
    ...(runMs !== undefined && {
      runMs: Math.min(runMs, MAX_RUN_HOURS * HOUR_MS),
    }),
  };
}

/** A resumed CronJob starts its last missed run at once, unless its starting deadline has passed. */
export function cronJobTiming(job: CronJobFacts): ToolTiming | undefined {
  const { cron, timeZone, succeededAt, activeJobs, changedAt = '' } = job;
  const due = dueOf(cron, timeZone, offsetOf(job));
  const lastAt = Date.parse(succeededAt ?? job.creationTimestamp ?? '');
  const resumedAt = Date.parse(changedAt);
  const isCatchingUp =
    activeJobs > 0 && Date.parse(job.scheduledAt ?? '') <= resumedAt;
  const lastRunMs = () =>
    succeededAt ? (sinceDue(due, lastAt, MAX_RUN_HOURS) ?? 0) : Infinity;
  return timingOf(cron, due, {
    lastAt,
    restartAt: isCatchingUp ? resumedAt : due(resumedAt),
    runMs: activeJobs > 0 ? lastRunMs() : undefined,
  });
}

/** @param backups - The Schedule's Backups, newest first. */
export function veleroTiming(
  { cron, creationTimestamp, skippedAt = '' }: VeleroScheduleFacts,
  backups: readonly VeleroBackupFacts[],
): ToolTiming | undefined {
  const due = dueOf(cron);
  const last = backups.find(it => it.outcome);
  const lastAt = Date.parse(last?.startedAt ?? creationTimestamp ?? '');
  const running = backups.findLast(
    it => it.isRunning && !(last && Date.parse(it.startedAt) < lastAt),
  );
  const lastRunMs = last
    ? Date.parse(last.completedAt ?? last.startedAt) - lastAt
    : Infinity;
  return timingOf(cron, due, {
    lastAt,
    restartAt: running
      ? Date.parse(running.startedAt)
      : due(Date.parse(skippedAt)),
    runMs: running && lastRunMs,
  });
}
