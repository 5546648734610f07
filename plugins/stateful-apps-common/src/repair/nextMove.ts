import { AppInputs, RepairMove, RepairRun } from '../model';
import { nextRestoreMove } from './restore/nextRestoreMove';
import {
  abortEarly,
  abortHalfway,
  isAborting,
  undoAndAbort,
} from './transitions/abort';
import { awaitNext } from './transitions/awaitNext';
import { checkPlanDrift } from './transitions/checkBasis';
import { requireOperator } from './transitions/instructions';
import {
  hasTimedOut,
  isForwardOnly,
  isUntouched,
  mayHaveLeader,
  startedChanges,
  unfinishedWork,
} from './transitions/progress';
import { whoReturned } from './transitions/whoReturned';

/** No action takes longer; one without an outcome by then will not have one. */
const ACTION_MS = 10 * 60_000;
/** What cannot be told now may be in a moment; what a repair rests on has to be told by then. */
const BASIS_MS = 2 * 60_000;

const GONE =
  'The app has not been visible for ten minutes: its StatefulSet was deleted, or its cluster is unreachable.';

/**
 * What is done next for a repair that was approved, by what is seen now.
 *
 * Until the point of no return, all that the plan rests on is looked at again
 * before each step; if it is another by now, what was changed is taken back and
 * the repair ends. From there on, stopping half way would leave less than there
 * was: it goes forward, also if it is cancelled, or ends where a person has to
 * go on. What a small repair did is not taken back; its guards are asked again
 * before it does more.
 *
 * Pure; does not throw.
 *
 * @param inputs - left out where the app is not known at the moment.
 * @param workedMs - for how long whoever asks has worked on this repair without
 * a break and has seen the app, or has not seen it; all the time if left out.
 * Time in which nobody did is not held against it.
 * @public
 */
export function nextMove(
  run: RepairRun,
  inputs: AppInputs | undefined,
  workedMs = Infinity,
): RepairMove {
  if (run.request.repair === 'restore') {
    return nextRestoreMove(run, run.request, inputs, workedMs);
  }
  const step = run.steps.findIndex(
    it => !it.outcome || it.outcome === 'failed',
  );
  if (step < 0) {
    const why = unfinishedWork(run) || 'All steps are done.';
    return { move: 'end', state: 'done', why };
  }
  const { action } = run.plan.steps[step];
  const { startedAt, outcome, notes } = run.steps[step];
  const forwardOnly = isForwardOnly(run);
  const isSmall = run.request.repair !== 'quorum';
  const isHalfDone = isSmall && startedChanges(run).length > 0;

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
    // What was done of a point of no return can only be seen.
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

  // One who decided on the point of no return may have died before it did anything.
  const isUndone = !isSmall && forwardOnly && isUntouched(run, step, inputs);
  const age = Date.parse(inputs.now) - Date.parse(startedAt ?? inputs.now);
  const triedMs = Math.min(age, workedMs);
  const fail = (why: string) => {
    if (isUndone) {
      return undoAndAbort(run, step, why, triedMs > 2 * ACTION_MS);
    }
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
  if (!action) return fail('The next step must be run manually.');
  if (!forwardOnly || isUndone || isSmall) {
    const { stop, wait } = checkPlanDrift(run, step, inputs);
    if (stop) return fail(stop);
    // What a small repair has just replaced may take its time to be well.
    const limitMs = isHalfDone ? ACTION_MS : BASIS_MS;
    if (wait) {
      return hasTimedOut(run, step, inputs, limitMs, workedMs)
        ? fail(wait)
        : { move: 'wait', step, why: wait };
    }
  }
  if (action.type === 'await' || action.type === 'verify') {
    const next = awaitNext(run, step, inputs, workedMs);
    if (typeof next === 'string') return fail(next);
    if (next.move !== 'do') return next;
  }
  // To verify may have begun with a wait that took as long.
  const longestMs = action.type === 'verify' ? 2 * ACTION_MS : ACTION_MS;
  if (triedMs <= longestMs) return { move: 'do', step };
  const said = notes[notes.length - 1]?.text ?? '';
  return failStep(`The outcome of the last step is unknown. ${said}`.trim());
}
