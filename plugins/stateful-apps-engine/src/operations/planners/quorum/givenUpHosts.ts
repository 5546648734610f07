import { RepairPlan, RepairRun, stepOf, targetsOf } from '../../../common';

/**
 * The prechecks assume that the dead hosts are given up. So the run must cover
 * all that is left of them, and see it deleted before it continues.
 *
 * @param now - The plan for the current state.
 */
export function checkGivenUp(
  run: RepairRun,
  now: RepairPlan,
): { stop?: string; wait?: string } {
  const approved = targetsOf(run.plan).map(it => it.uid);
  const left = targetsOf(now);
  const other = left.find(it => !approved.includes(it.uid));
  if (other)
    return {
      stop: `The repair would have to delete ${other.name}, which requires a new plan.`,
    };
  return left.length > 0 && stepOf(run, 'give-up-hosts')?.outcome === 'done'
    ? { wait: `The deletion of ${left[0].name} is not visible yet.` }
    : {};
}
