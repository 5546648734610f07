import { BackupStatus, MINUTE_MS } from '../common';

/** A scheduled backup is overdue this long after its due time. */
const OVERDUE_MS = 15 * MINUTE_MS;
const FIRST_RETRY_MS = 30_000;
const MAX_RETRY_MS = 10 * MINUTE_MS;

interface Attempt {
  attempt: number;
  state: string;
  finishedAt?: string;
}

/** When a failed attempt is repeated, in milliseconds since the epoch. @internal */
export function retryTimeOf(last: Attempt | undefined): number | undefined {
  if (last?.state !== 'failed' || !last.finishedAt) return undefined;
  const delay = Math.min(
    FIRST_RETRY_MS * 2 ** (last.attempt - 1),
    MAX_RETRY_MS,
  );
  return Date.parse(last.finishedAt) + delay;
}

/**
 * The number of the attempt to start now for an automatic backup, or
 * `undefined` if the last attempt is running, succeeded or failed too recently.
 *
 * @internal
 */
export function nextBackupAttempt(
  last: Attempt | undefined,
  now: number,
): number | undefined {
  if (!last) return 1;
  return now >= (retryTimeOf(last) ?? Infinity) ? last.attempt + 1 : undefined;
}

/** The state of an app's backups. An invalid schedule counts as overdue, because its backups do not come. @internal */
export function backupStatusOf(facts: {
  lastAt?: string;
  /** Set if the newest backup is older than the schedule promises. */
  isOutdated?: boolean;
  hasLastRunFailed: boolean;
  dueAt?: string;
  isScheduleInvalid: boolean;
  now: number;
}): BackupStatus {
  const { lastAt, dueAt, now } = facts;
  const last = lastAt === undefined ? {} : { lastAt };
  if (facts.hasLastRunFailed) return { state: 'failed', ...last };
  const isLate = dueAt !== undefined && now > Date.parse(dueAt) + OVERDUE_MS;
  if (isLate || facts.isScheduleInvalid) return { state: 'overdue', ...last };
  return {
    state: lastAt === undefined || facts.isOutdated ? 'none' : 'ok',
    ...last,
  };
}
