import { AppInputs, RepairRun } from '../../model';
import { planRepair } from '../planRepair';

/**
 * The repair of a lost quorum as the journal has it right after its approval.
 *
 * @param done - number of steps that have ended since, each at the instant of
 * the inputs.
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
