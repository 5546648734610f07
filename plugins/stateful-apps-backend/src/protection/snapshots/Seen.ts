import { ScheduledSetPlan, SetOutcome } from '@stateful-apps/engine/operations';
import { BackupState } from '../scheduler/BackupStates';
import { isOutdated } from '../scheduler/dueTimes';
import { Schedule } from '../settings';

/** What a tick needs of an app's objects. Ticks are frequent, so it is kept between them. */
export interface Seen extends Omit<ScheduledSetPlan, 'action'> {
  /** Changes when the facts must be read again. */
  version: string;
  readAt: number;
  firstAt: number;
  prunedAt?: number;
  /** Whether its watches are current. */
  isKnown: boolean;
  isLoading: boolean;
  /** Whether the default schedule can save nothing. */
  isSkipped: boolean;
  /** When the newest complete set was taken. */
  lastAt?: string;
  /** When the newest set of any installation was started. */
  startedAt: number;
  /** The name for a set of this minute, if an earlier StatefulSet has used it. */
  takenName?: string;
  /** How the open set has ended. */
  outcome?: SetOutcome;
}

/** Whether a working schedule only waits for its next set. */
export function isIdle(
  state: BackupState,
  seen: Seen | undefined,
  now: string,
) {
  return (
    seen?.isKnown &&
    !(seen.error || seen.mayPass || seen.isUnchecked || seen.hasNewClaim) &&
    !(state.open_set_run_id || state.last_error) &&
    (state.backup_due_at ?? '') > now
  );
}

/** Whether a set is required before its due time. */
export function isOwed(
  schedule: Schedule,
  state: BackupState,
  seen: Seen,
): boolean {
  return (
    seen.hasNewClaim ||
    state.last_error !== null ||
    isOutdated(schedule, seen.lastAt, state.backup_due_at)
  );
}
