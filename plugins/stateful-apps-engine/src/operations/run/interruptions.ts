import {
  isForwardOnly,
  RepairMove,
  RepairRun,
  RepairStepRun,
} from '../../common';

/** How long a run waits for an app that is not visible. */
export const INVISIBLE_MS = 10 * 60_000;

/** After the point of no return, stopping halfway would lose data. */
export function isCancelledInTime(run: RepairRun): boolean {
  return run.isCancelled && !isForwardOnly(run);
}

/** Why a cancelled run stops. */
export function describeCancellation(
  { isTaskCancelled }: RepairRun,
  noun: 'operation' | 'repair' | 'restore' | 'wait' = 'operation',
): string {
  return isTaskCancelled
    ? `The ${noun} stopped because its scaffolder task was cancelled.`
    : `The ${noun} was cancelled.`;
}

/** Why a step has failed, if it has. */
export function failureOf({
  outcome,
  notes,
}: RepairStepRun): string | undefined {
  if (outcome !== 'failed') return undefined;
  return notes.at(-1)?.text || 'A step failed.';
}

/** The move of a step that cannot run while the app is not visible. */
export function awaitApp(
  step: number,
  workedMs: number,
  fail: (why: string) => RepairMove,
): RepairMove {
  return workedMs <= INVISIBLE_MS
    ? { move: 'wait', step, why: 'The app is not visible at the moment.' }
    : fail(
        'The app has not been visible for ten minutes: its StatefulSet was deleted, or its cluster is unreachable.',
      );
}
