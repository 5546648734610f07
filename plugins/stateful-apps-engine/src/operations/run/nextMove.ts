import {
  AppInputs,
  canStopWaiting,
  describeGivenUp,
  inPresent,
  isRestore,
  RepairMove,
  RepairRun,
  startedChanges,
} from '../../common';
import { resumeTasks, withPauseKept } from '../facts/sourcePause';
import { isStrategyBorrowed } from '../planners/shared/storageSteps';
import { hasTimedOut, isRecovery, unfinishedWork } from '../steps/progress';
import { describeResult } from './describeResult';
import { requireOperator } from './instructions';
import { describeCancellation } from './interruptions';
import { findLostSurvivor } from './lostSurvivor';
import { nextRestoreMove } from './nextRestoreMove';
import { findRemedy } from './obstacles';
import { recreationMove } from './recreationMove';
import { snapshotMove } from './snapshotMove';
import { stepMove } from './stepMove';
import { findUnstatedLoss } from './unstatedLoss';

/** A cancellation that came just too late must not cost the checks that follow an ordinary wait. */
const CANCEL_MS = 90_000;

/**
 * Decides the next move of an approved repair from the current state.
 *
 * Before the point of no return, the plan is checked again before each step. If
 * it no longer applies, the repair is rolled back and stops. After that point,
 * stopping halfway would lose data, so the repair continues even if it is
 * cancelled, or hands over to an operator. Only a long wait can then be cancelled.
 * A maintenance operation is not
 * rolled back, but its prechecks run again before each further change.
 *
 * Pure; does not throw.
 *
 * @param inputs - `undefined` if the app is not visible at the moment.
 * @param workedMs - How long the caller has worked on this repair without
 * interruption while the app was continuously visible, or continuously not
 * visible. Other time does not count towards timeouts. Default: unlimited.
 */
export function nextMove(
  run: RepairRun,
  inputs: AppInputs | undefined,
  workedMs = Infinity,
): RepairMove {
  const move = decideMove(run, inputs && withPauseKept(inputs), workedMs);
  if (move.move === 'end') {
    const isStopped = move.state === 'stopped';
    const survivor = isStopped && findLostSurvivor(run, inputs);
    const losses = [
      isStopped && describeGivenUp(run),
      survivor && inPresent(survivor),
    ];
    const tasks = remainingTasks(run, move.state, inputs);
    return {
      ...move,
      why: [move.why, ...losses.filter(Boolean), ...tasks].join(' '),
      ...(survivor && { losses: [survivor] }),
    };
  }
  if (move.move !== 'wait' || !run.isCancelled || !canStopWaiting(run))
    return move;
  const isStuck =
    hasTimedOut(run, move.step, inputs, CANCEL_MS, workedMs) ||
    (inputs && (move.isObstacle || findRemedy(run, inputs, 0)));
  return isStuck
    ? requireOperator(
        run,
        move.step,
        `${describeCancellation(run, 'wait')} ${move.why}`,
        inputs,
      )
    : move;
}

/** What an ended run leaves to do in the source. A sync must not resume while a change is half done. */
export function remainingTasks(
  run: RepairRun,
  state: RepairRun['state'],
  inputs: AppInputs | undefined,
): string[] {
  if (state === 'done' && run.plan.followUp) return run.plan.followUp;
  if (!inputs || isStrategyBorrowed(inputs.statefulSet)) return [];
  const isSettled =
    state === 'done' || (!isRecovery(run) && startedChanges(run).length === 0);
  return isSettled
    ? resumeTasks({ set: inputs.statefulSet, now: Date.parse(inputs.now) })
    : [];
}

function decideMove(
  run: RepairRun,
  inputs: AppInputs | undefined,
  workedMs: number,
): RepairMove {
  const step = run.steps.findIndex(
    it => !it.outcome || it.outcome === 'failed',
  );
  if (isRestore(run.request))
    return nextRestoreMove(run, run.request, step, inputs, workedMs);
  if (step < 0) {
    const loss = inputs && findUnstatedLoss(run, inputs);
    if (loss) return { move: 'end', state: 'needs-person', why: loss };
    const why = unfinishedWork(run);
    const result = why ? { why } : describeResult(run, run.request, inputs);
    return { move: 'end', state: 'done', ...result };
  }
  return (
    recreationMove(run, step, inputs) ??
    snapshotMove(run, step, inputs, workedMs) ??
    stepMove(run, step, inputs, workedMs)
  );
}
