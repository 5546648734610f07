import { AppInputs, RepairRun } from '../../common';
import { planRepair } from '../plan/planRepair';

/**
 * A quorum repair as stored in the journal after its approval.
 *
 * @param done - The number of finished steps, each at the time of the inputs.
 *
 * @public
 */
export function runOf(inputs: AppInputs, done = 0): RepairRun {
  const plan = planRepair(inputs)!;
  const at = inputs.now;
  return {
    id: 'run',
    ref: inputs.ref,
    setUid: inputs.statefulSet.uid,
    request: { repair: 'quorum' },
    plan,
    state: 'running',
    steps: plan.steps.map((_, index) =>
      index < done
        ? { startedAt: at, endedAt: at, outcome: 'done', notes: [] }
        : { notes: [] },
    ),
    approvedBy: 'user:default/guest',
    reason: 'The course goes on at two.',
    approvedAt: at,
    isCancelled: false,
  };
}
