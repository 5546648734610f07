import { AppInputs, RepairRun } from '../../model';
import { pendingChange } from '../transitions/effects';

/**
 * What the steps before did and is not seen yet. What was so before looks the
 * same as what is so again.
 *
 * @returns `undefined` once all of it is seen.
 */
export function pendingEffect(
  { plan, steps }: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  for (const [index, { action }] of plan.steps.slice(0, step).entries()) {
    const why =
      steps[index].startedAt && action && pendingChange(inputs, action);
    if (why) return why;
  }
  return undefined;
}
