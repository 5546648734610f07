import { AppInputs, RepairRun } from '../../model';

/** Since when a step could be done: the end of the one before it. */
export function dueSince({ steps, approvedAt }: RepairRun, step: number) {
  return Date.parse(steps[step - 1]?.endedAt ?? approvedAt);
}

/**
 * Whether a step has been due for longer than it takes at most. Time in which
 * nobody worked on the repair does not count.
 */
export function hasTimedOut(
  run: RepairRun,
  step: number,
  { now }: AppInputs,
  limit: number,
  workedMs: number,
): boolean {
  return Math.min(Date.parse(now) - dueSince(run, step), workedMs) > limit;
}
