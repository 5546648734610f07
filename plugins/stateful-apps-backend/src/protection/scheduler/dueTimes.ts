import { ProtectionSchedule } from '@stateful-apps/backstage-plugin-common';
import { Clock, isoTime } from '../../lib/clock';
import { nextDueAt } from '../../lib/schedule';
import { isActive, Schedule } from '../settings';
import { BackupState, BackupStates, SetKey } from './BackupStates';
import { longestIntervalMs } from './longestInterval';

/** A run that starts this soon after its due time keeps the rhythm. */
const ON_TIME_MS = 10_000;

/** Sets the first due time when a schedule is new or has changed. Returns the state afterwards. */
export async function syncDueTime(
  { states, clock }: { states: BackupStates; clock: Clock },
  set: SetKey,
  state: BackupState,
  task: {
    schedule: Schedule | undefined;
    /** If set, the schedule counts from this time. Without one, or after a missed run, it starts now. */
    newestAt?: () => Promise<string | undefined>;
  },
): Promise<BackupState> {
  const { schedule, newestAt } = task;
  const active = isActive(schedule) ? schedule.parsed : undefined;
  const key = active ? JSON.stringify({ ...active, warning: undefined }) : null;
  if (state.backup_schedule === key) return state;
  let dueAt = active ? nextDueAt(active, clock.now()) : null;
  if (active && newestAt) {
    const newest = await newestAt();
    const after = newest && nextDueAt(active, Date.parse(newest));
    const now = isoTime(clock);
    dueAt = after && after > now ? after : now;
  }
  await states.update(
    set,
    { backup_schedule: key, backup_due_at: dueAt },
    { backup_schedule: state.backup_schedule },
  );
  return states.get(set);
}

/** The due time after a successful run. Missed runs are not made up for. */
export function dueAfter(
  { parsed }: Schedule,
  dueAt: string,
  startedAt: string,
): string {
  const delay = Date.parse(startedAt) - Date.parse(dueAt);
  return nextDueAt(parsed, Date.parse(delay <= ON_TIME_MS ? dueAt : startedAt));
}

/** @param spacingMs - The least time between two runs, whatever the schedule says. */
export function timingOf(
  { text, parsed }: Schedule,
  spacingMs = 0,
): ProtectionSchedule {
  const ms = Math.max(longestIntervalMs(parsed), spacingMs);
  return { text, intervalSeconds: Math.ceil(ms / 1000) };
}

/** A copy can be dated this long before its run, because the storage has its own clock. */
const SKEW_MS = 15 * 60_000;

/** Each tick asks for every app, and a cron expression is slow to evaluate. */
const promised = new Map<string, string>();

/**
 * Whether the newest copy is older than the schedule promises, because a later
 * one is gone, or because the schedule is new.
 */
export function isOutdated(
  schedule: Schedule | undefined,
  newestAt: string | undefined,
  dueAt: string | null,
): boolean {
  if (!isActive(schedule) || !dueAt) return false;
  if (!newestAt) return true;
  const key = `${JSON.stringify(schedule.parsed)} ${newestAt}`;
  if (!promised.has(key)) {
    if (promised.size >= 10_000) promised.clear();
    promised.set(
      key,
      nextDueAt(schedule.parsed, Date.parse(newestAt) + SKEW_MS),
    );
  }
  return promised.get(key)! < dueAt;
}
