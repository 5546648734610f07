import { listNames } from '../../../lib/format';
import { RepairPlan, RepairRun } from '../../../model';
import { stepOf } from '../../steps/progress';

/** What a plan deletes on dead hosts. */
function targetsOf({ steps }: RepairPlan) {
  return steps.flatMap(({ action }) =>
    action?.type === 'give-up-hosts'
      ? [
          ...action.claims.map(it => ({
            name: `PVC ${it.claim}`,
            uid: it.claimUid,
          })),
          ...action.heldPods.map(it => ({
            name: `pod ${it.pod}`,
            uid: it.podUid,
          })),
        ]
      : [],
  );
}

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

/** What a run that ends early cannot roll back, if it has started to give up dead hosts. */
export function describeGivenUp(run: RepairRun): string | undefined {
  const { startedAt, outcome } = stepOf(run, 'give-up-hosts') ?? {};
  if (!startedAt) return undefined;
  const names = listNames(targetsOf(run.plan).map(it => it.name));
  return `The repair ${outcome === 'done' ? 'has' : 'may have'} deleted ${names}, which cannot be undone.`;
}
