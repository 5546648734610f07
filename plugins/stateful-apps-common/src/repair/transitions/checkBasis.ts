import {
  AppInputs,
  RepairAction,
  RepairPlan,
  RepairRequest,
  RepairRun,
} from '../../model';
import { planRepair } from '../planRepair';
import { pendingChange } from './effects';
import { findChangedPin } from './pins';
import { isForwardOnly } from './progress';

/** Whether there is still something that an action would change. */
function isLeftToDo(inputs: AppInputs, action: RepairAction): boolean {
  if (action.type === 'delete-pods') {
    return action.pods.some(({ podUid }) =>
      inputs.pods.some(
        ({ uid, deletionTimestamp }) =>
          uid === podUid &&
          (action.gracePeriodSeconds === 0 || !deletionTimestamp),
      ),
    );
  }
  return pendingChange(inputs, action) !== undefined;
}

/**
 * Asks the guards of a small repair that has begun once more, before it changes
 * anything else: another server may have failed since.
 *
 * @returns what is against it now.
 */
function recheckGuards(
  { plan, request }: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  const { action } = plan.steps[step];
  if (!action || !isLeftToDo(inputs, action)) return undefined;
  // Once the template is back, what is left is a roll-out that broken pods hold up.
  const isBack =
    request.repair === 'roll-back' && action.type === 'delete-pods';
  const asked: RepairRequest = isBack ? { repair: 'free-rollout' } : request;
  const refusal = planRepair(inputs, asked)?.guards.find(
    ({ outcome }) => outcome !== 'pass',
  );
  return (
    refusal &&
    `${refusal.sentence} The operation cannot continue until this is resolved.`
  );
}

/** What has come between a plan and its next step. */
export interface PlanDrift {
  /** It is no longer the right plan. */
  stop?: string;
  /** Whether it is cannot be told at this moment. */
  wait?: string;
}

/** Two plans with the same answer save the same servers and leave out the same. */
function choiceOf({ strategy, survivors, leftOut }: RepairPlan): string {
  return JSON.stringify([strategy, survivors, [...(leftOut ?? [])].sort()]);
}

/**
 * A small repair changes itself what it rests on: once it has begun, the pods
 * and processes that it still means have to be there, and its guards have to
 * pass for what is left.
 */
function restHolds(run: RepairRun, step: number, inputs: AppInputs): PlanDrift {
  const { plan, steps } = run;
  const left = plan.steps
    .filter((_, index) => !steps[index].startedAt)
    .map(({ action }) => action);
  const moved = isForwardOnly(run) ? undefined : findChangedPin(inputs, left);
  if (moved) return { stop: moved };
  const refusal = recheckGuards(run, step, inputs);
  return refusal ? { wait: refusal } : {};
}

/**
 * Whether all that a plan rests on still holds: the set and its revision, every
 * pod and process that it means, the guards with the fences among them, and what
 * was chosen by them.
 */
export function checkPlanDrift(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): PlanDrift {
  const { plan, steps, setUid, request } = run;
  const hasBegun = steps.some(({ startedAt }) => startedAt);
  if (!hasBegun && Date.parse(inputs.now) > Date.parse(plan.expiresAt)) {
    return { stop: 'The plan has expired. Create a new plan.' };
  }
  const { uid, status } = inputs.statefulSet;
  if (uid !== setUid) {
    return { stop: 'The StatefulSet was deleted and recreated.' };
  }
  if (hasBegun && request.repair !== 'quorum') {
    return restHolds(run, step, inputs);
  }
  if (plan.revision && plan.revision !== status.updateRevision) {
    return { stop: 'The pod template of the StatefulSet was changed.' };
  }
  const moved = findChangedPin(
    inputs,
    plan.steps.map(({ action }) => action),
  );
  if (moved) return { stop: moved };
  const now = planRepair(inputs, request);
  const refusal = now?.guards.find(({ guard }) => guard === now.refusedBy);
  if (refusal?.outcome === 'unknown') return { wait: refusal.sentence };
  if (refusal) return { stop: refusal.sentence };
  if (!now || choiceOf(now) !== choiceOf(plan)) {
    return {
      stop: 'The state of the app has changed, and requires a new plan.',
    };
  }
  return {};
}
