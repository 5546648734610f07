import { AppInputs, RepairMove, RepairRun } from '../model';
import { resumeTasks } from './facts/sourcePause';
import {
  abortEarly,
  abortHalfway,
  isAborting,
  undoAndAbort,
} from './run/abort';
import { awaitNext } from './run/awaitNext';
import { checkPlanDrift } from './run/checkBasis';
import { describeResult } from './run/describeResult';
import { isReverted } from './run/effects';
import { pendingSuccessor } from './run/failover';
import { requireOperator } from './run/instructions';
import { nextRestoreMove } from './run/nextRestoreMove';
import { findRemedy } from './run/obstacles';
import { isBeforeRecreation, recreationMove } from './run/recreationMove';
import { snapshotMove } from './run/snapshotMove';
import { findUnstatedLoss } from './run/unstatedLoss';
import { whoReturned } from './run/whoReturned';
import {
  canStopWaiting,
  hasTimedOut,
  isForwardOnly,
  isRecovery,
  isUntouched,
  mayHaveLeader,
  startedChanges,
  unfinishedWork,
} from './steps/progress';

/** The time limit of an action. After it, the outcome counts as unknown. */
const ACTION_MS = 10 * 60_000;
/** How long a repair waits for an unknown precheck to become known. */
const BASIS_MS = 2 * 60_000;
/** A cancellation that came just too late must not cost the checks that follow an ordinary wait. */
const CANCEL_MS = 90_000;

const GONE =
  'The app has not been visible for ten minutes: its StatefulSet was deleted, or its cluster is unreachable.';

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
 *
 * @public
 */
export function nextMove(
  run: RepairRun,
  inputs: AppInputs | undefined,
  workedMs = Infinity,
): RepairMove {
  const move = decideMove(run, inputs, workedMs);
  if (move.move === 'end')
    return {
      ...move,
      why: [move.why, ...remainingTasks(run, move.state, inputs)].join(' '),
    };
  if (move.move !== 'wait' || !run.isCancelled || !canStopWaiting(run))
    return move;
  const isStuck = inputs
    ? move.isObstacle ||
      hasTimedOut(run, move.step, inputs, CANCEL_MS, workedMs) ||
      findRemedy(run, inputs, 0)
    : workedMs > CANCEL_MS;
  return isStuck
    ? requireOperator(
        run,
        move.step,
        `The wait was cancelled. ${move.why}`,
        inputs,
      )
    : move;
}

/** What an ended run leaves to do in the source. A sync must not resume while a change is half done. */
function remainingTasks(
  run: RepairRun,
  state: RepairRun['state'],
  inputs: AppInputs | undefined,
): string[] {
  if (state === 'done' && run.plan.followUp) return run.plan.followUp;
  const isSettled =
    state === 'done' || (!isRecovery(run) && startedChanges(run).length === 0);
  return inputs && isSettled
    ? resumeTasks({ set: inputs.statefulSet, now: Date.parse(inputs.now) })
    : [];
}

function decideMove(
  run: RepairRun,
  inputs: AppInputs | undefined,
  workedMs: number,
): RepairMove {
  if (run.request.repair === 'restore') {
    return nextRestoreMove(run, run.request, inputs, workedMs);
  }
  const step = run.steps.findIndex(
    it => !it.outcome || it.outcome === 'failed',
  );
  if (step < 0) {
    const loss = inputs && findUnstatedLoss(run, inputs);
    if (loss) return { move: 'end', state: 'needs-person', why: loss };
    const why = unfinishedWork(run) || describeResult(run, run.request, inputs);
    return { move: 'end', state: 'done', why };
  }
  const { action } = run.plan.steps[step];
  const { startedAt, outcome, notes } = run.steps[step];
  const forwardOnly = isForwardOnly(run);
  const isMaintenance = run.request.repair !== 'quorum';
  const isHalfDone = isMaintenance && startedChanges(run).length > 0;

  const ownMove =
    recreationMove(run, step, inputs) ??
    snapshotMove(run, step, inputs, workedMs);
  if (ownMove) return ownMove;
  if (isAborting(run, step))
    return abortEarly(run, run.why ?? 'The repair was stopped.');
  if (run.isCancelled && !forwardOnly) {
    const why = 'The repair was cancelled.';
    return isHalfDone ? abortHalfway(run, why) : abortEarly(run, why);
  }
  const failure =
    outcome === 'failed'
      ? notes[notes.length - 1]?.text ?? 'A step failed.'
      : undefined;
  if (!inputs) {
    // Without inputs, it is unknown how far the point of no return got.
    const canGoBack = !forwardOnly && !isHalfDone;
    if (workedMs <= ACTION_MS && !(failure && canGoBack)) {
      return {
        move: 'wait',
        step,
        why: 'The app is not visible at the moment.',
      };
    }
    const why = failure ?? GONE;
    return canGoBack ? abortEarly(run, why) : requireOperator(run, step, why);
  }

  // The executor may have crashed after journaling the point of no return,
  // before it changed anything.
  const isUndone =
    !isMaintenance && forwardOnly && isUntouched(run, step, inputs);
  const age = Date.parse(inputs.now) - Date.parse(startedAt ?? inputs.now);
  const triedMs = Math.min(age, workedMs);
  const fail = (why: string) => {
    if (isUndone) {
      return undoAndAbort(run, step, why, triedMs > 2 * ACTION_MS);
    }
    if (isHalfDone && isBeforeRecreation(run)) return abortHalfway(run, why);
    return forwardOnly || isHalfDone
      ? requireOperator(run, step, why, inputs)
      : abortEarly(run, why);
  };
  const found = forwardOnly && !isUndone && mayHaveLeader(run, step, inputs);
  const failStep = (why: string): RepairMove =>
    found ? { move: 'pass', step, found } : fail(why);

  const returned = forwardOnly && whoReturned(run, inputs);
  if (returned) return fail(returned);
  if (failure) return failStep(failure);
  if (isMaintenance && isReverted(run, inputs, workedMs))
    return abortHalfway(
      run,
      'Something else has reverted the pod template, such as a GitOps sync.',
    );
  if (!action) return fail('The next step must be run manually.');
  if (!forwardOnly || isUndone || isMaintenance) {
    const {
      stop,
      isObstacle = Boolean(inputs.writeRefusal),
      wait = inputs.writeRefusal ?? pendingSuccessor(run, step, inputs),
    } = checkPlanDrift(run, step, inputs);
    if (stop) return fail(stop);
    // A pod that the operation just replaced needs time to become healthy.
    const limitMs = isHalfDone ? ACTION_MS : BASIS_MS;
    if (wait) {
      return hasTimedOut(run, step, inputs, limitMs, workedMs)
        ? fail(wait)
        : { move: 'wait', step, why: wait, ...(isObstacle && { isObstacle }) };
    }
  }
  if (action.type === 'await' || action.type === 'verify') {
    const next = awaitNext(run, step, inputs, workedMs);
    if (typeof next === 'string') return fail(next);
    if (next.move !== 'do') return next;
  }
  // The verify step may have spent as long waiting for voters first.
  const longestMs = action.type === 'verify' ? 2 * ACTION_MS : ACTION_MS;
  if (triedMs <= longestMs) return { move: 'do', step };
  const lastNote = notes[notes.length - 1]?.text ?? '';
  return failStep(
    `The outcome of the last step is unknown. ${lastNote}`.trim(),
  );
}
