import {
  AppInputs,
  isForwardOnly,
  isQuorumRepair,
  listNames,
  RepairMove,
  RepairRun,
  startedChanges,
} from '../../common';
import { isReady } from '../../status/identityState';
import { createOperationCase } from '../facts/OperationCase';
import { isUp } from '../judge/Round';
import { isPaced } from '../planners/shared/pacedRollout';
import {
  hasTimedOut,
  isRecovery,
  isUntouched,
  mayHaveLeader,
  timeTried,
} from '../steps/progress';
import { abortEarly, abortHalfway, isAborting, undoAndAbort } from './abort';
import { awaitNext } from './awaitNext';
import { checkPlanDrift } from './checkBasis';
import { isReverted } from './effects';
import { pendingSuccessor } from './failover';
import { requireOperator } from './instructions';
import {
  awaitApp,
  describeCancellation,
  failureOf,
  isCancelledInTime,
} from './interruptions';
import { isBeforeRecreation } from './recreationMove';
import { isRestartOvertaken, minReadyMs, pendingTurn } from './restartInTurn';
import { timeSinceWait } from './waits';
import { whoReturned } from './whoReturned';

/** The time limit of an action. After it, the outcome counts as unknown. */
const ACTION_MS = 10 * 60_000;
/** How long a repair waits for an unknown precheck to become known. */
const BASIS_MS = 2 * 60_000;

/** The step that is due, of a run whose app is visible. */
interface DueStep {
  run: RepairRun;
  step: number;
  inputs: AppInputs;
  workedMs: number;
}

function isMaintenance(run: RepairRun): boolean {
  return !isQuorumRepair(run.request);
}

/** A maintenance operation's changes are not rolled back. */
function isHalfDone(run: RepairRun): boolean {
  return isMaintenance(run) && startedChanges(run).length > 0;
}

function canGoBack(run: RepairRun): boolean {
  return !isForwardOnly(run) && !isHalfDone(run);
}

/** The executor may have crashed after journaling the point of no return, before it changed anything. */
function isOnlyJournaled({ run, step, inputs }: DueStep): boolean {
  return (
    !isMaintenance(run) && isForwardOnly(run) && isUntouched(run, step, inputs)
  );
}

/** Ends the run, after reverting what can still be reverted. */
function giveUp(due: DueStep, why: string): RepairMove {
  const { run, step, inputs, workedMs } = due;
  if (isOnlyJournaled(due)) {
    const triedMs = timeTried(run.steps[step], inputs, workedMs);
    return undoAndAbort(run, step, why, triedMs > 2 * ACTION_MS);
  }
  if (isHalfDone(run) && isBeforeRecreation(run)) return abortHalfway(run, why);
  return canGoBack(run)
    ? abortEarly(run, why)
    : requireOperator(run, step, why, inputs);
}

/** A failed action ends the run, unless it may have led to a leader anyway. */
function afterFailedAction(due: DueStep, why: string): RepairMove {
  const { run, step, inputs } = due;
  const found =
    isForwardOnly(run) &&
    !isOnlyJournaled(due) &&
    mayHaveLeader(run, step, inputs);
  return found ? { move: 'pass', step, found } : giveUp(due, why);
}

/**
 * A maintenance operation deletes several pods at once only because they are
 * down. If one has recovered, the step would cause an outage, and no wait helps.
 */
function stopIfRecovered({
  run,
  step,
  inputs,
}: DueStep): RepairMove | undefined {
  const { action } = run.plan.steps[step];
  if (
    isRecovery(run) ||
    action?.type !== 'delete-pods' ||
    action.pods.length < 2
  )
    return undefined;
  const subject = createOperationCase(inputs);
  const recovered = subject.context.slots.filter(slot => {
    const { pod } = slot;
    if (!pod || pod.deletionTimestamp) return false;
    return (
      action.pods.some(it => it.podUid === pod.uid) &&
      // Only a paced plan never groups voters that are not ready.
      (isReady(pod) || (isPaced(run) && isUp(subject, slot))) &&
      // A crashing container without a probe is ready for moments.
      subject.view.identities.find(it => it.ordinal === slot.ordinal)
        ?.reason !== 'CrashLoopBackOff'
    );
  });
  if (recovered.length === 0) return undefined;
  const why = `${listNames(action.pods.map(it => it.pod))} were to be replaced together because they were down, but ${listNames(recovered.map(it => it.name))} ${recovered.length > 1 ? 'have' : 'has'} recovered. Continue with a new plan.`;
  return isHalfDone(run) ? abortHalfway(run, why) : abortEarly(run, why);
}

/** Waits or gives up if the plan does not apply at the moment. */
function recheckPlan(due: DueStep): RepairMove | undefined {
  const { run, step, inputs, workedMs } = due;
  const {
    stop,
    isObstacle = Boolean(inputs.writeRefusal),
    wait = inputs.writeRefusal ??
      pendingSuccessor(run, step, inputs) ??
      pendingTurn(run, step, inputs),
  } = checkPlanDrift(run, step, inputs);
  if (stop) return giveUp(due, stop);
  if (!wait) return undefined;
  // A pod that the operation just replaced needs time to become healthy.
  const limitMs =
    (isHalfDone(run) ? ACTION_MS : BASIS_MS) + minReadyMs(run, inputs);
  const countedMs = isHalfDone(run)
    ? Math.min(workedMs, timeSinceWait(run, inputs))
    : workedMs;
  return hasTimedOut(run, step, inputs, limitMs, countedMs)
    ? giveUp(due, wait)
    : { move: 'wait', step, why: wait, ...(isObstacle && { isObstacle }) };
}

function visibleMove(due: DueStep): RepairMove {
  const { run, step, inputs, workedMs } = due;
  const { action } = run.plan.steps[step];
  const progress = run.steps[step];
  const returned = isForwardOnly(run) && whoReturned(run, inputs);
  if (returned) return giveUp(due, returned);
  const failure = failureOf(progress);
  if (failure) return afterFailedAction(due, failure);
  if (isMaintenance(run) && isReverted(run, inputs, workedMs))
    return abortHalfway(
      run,
      'Something else has reverted the pod template, such as a GitOps sync.',
    );
  if (isHalfDone(run) && isRestartOvertaken(run, inputs))
    return abortHalfway(
      run,
      'The pod template of the StatefulSet was changed, so the restart stops no further pod.',
    );
  if (!action) return giveUp(due, 'The next step must be run manually.');
  if (!isForwardOnly(run) || isOnlyJournaled(due) || isMaintenance(run)) {
    const held = stopIfRecovered(due) ?? recheckPlan(due);
    if (held) return held;
  }
  if (action.type === 'await' || action.type === 'verify') {
    const next = awaitNext(run, step, inputs, workedMs);
    if (typeof next === 'string') return giveUp(due, next);
    if (next.move !== 'do') return next;
  }
  // The verify step may have spent as long waiting for voters first.
  const triedMs = timeTried(progress, inputs, workedMs);
  const isInTime =
    action.type === 'verify'
      ? Math.min(triedMs, timeSinceWait(run, inputs)) <= 2 * ACTION_MS
      : triedMs <= ACTION_MS;
  if (isInTime) return { move: 'do', step };
  const lastNote = progress.notes.at(-1)?.text ?? '';
  return afterFailedAction(
    due,
    `The outcome of the last step is unknown. ${lastNote}`.trim(),
  );
}

/** Without inputs, it is unknown how far the point of no return got. */
function invisibleMove(
  run: RepairRun,
  step: number,
  workedMs: number,
): RepairMove {
  const failure = failureOf(run.steps[step]);
  if (!canGoBack(run))
    return awaitApp(step, workedMs, why =>
      requireOperator(run, step, failure ?? why),
    );
  return failure
    ? abortEarly(run, failure)
    : awaitApp(step, workedMs, why => abortEarly(run, why));
}

/** The move of a step that has no rules of its own; see `nextMove`. */
export function stepMove(
  run: RepairRun,
  step: number,
  inputs: AppInputs | undefined,
  workedMs: number,
): RepairMove {
  if (isAborting(run, step))
    return abortEarly(run, run.why ?? 'The repair was stopped.');
  if (isCancelledInTime(run)) {
    const why = describeCancellation(
      run,
      isMaintenance(run) ? 'operation' : 'repair',
    );
    return isHalfDone(run) ? abortHalfway(run, why) : abortEarly(run, why);
  }
  return inputs
    ? visibleMove({ run, step, inputs, workedMs })
    : invisibleMove(run, step, workedMs);
}
