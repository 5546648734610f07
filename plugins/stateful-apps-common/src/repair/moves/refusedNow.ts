import { AppInputs, RepairAction, RepairRequest, RepairRun } from '../../model';
import { planRepair } from '../planRepair.part';
import { pendingChange } from '../transitions/effects';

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
export function recheckGuards(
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
  return refusal && `${refusal.sentence} That has to be well first.`;
}
