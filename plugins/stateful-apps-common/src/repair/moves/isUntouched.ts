import { AppInputs, RepairRun } from '../../model';
import { findChangedPin } from '../transitions/pins';

/** Whether a step is the point of no return, and all that it means is still as it was. */
export function isUntouched(
  { plan }: RepairRun,
  step: number,
  inputs: AppInputs,
): boolean {
  const { isPointOfNoReturn, action } = plan.steps[step];
  return isPointOfNoReturn === true && !findChangedPin(inputs, [action]);
}
