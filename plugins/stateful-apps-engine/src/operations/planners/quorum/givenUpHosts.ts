import {
  AppInputs,
  RepairPlan,
  RepairRun,
  stepOf,
  targetsOf,
} from '../../../common';

/** Pods, PVCs and volumes have separate watches. Half of the run's own deletions would fail its prechecks. */
export function pendingDeletion(
  run: RepairRun,
  { pods, claims }: AppInputs,
): string | undefined {
  if (stepOf(run, 'give-up-hosts')?.outcome !== 'done') return undefined;
  const present = [...pods, ...claims.filter(it => !it.deletionTimestamp)];
  const left = targetsOf(run.plan).find(({ uid }) =>
    present.some(it => it.uid === uid),
  );
  return left && `The deletion of ${left.name} is not visible yet.`;
}

/**
 * The prechecks assume that the dead hosts are given up. So the run must cover
 * all that is left of them.
 *
 * @param now - The plan for the current state.
 */
export function checkGivenUp(
  run: RepairRun,
  now: RepairPlan,
): { stop?: string } {
  const approved = targetsOf(run.plan).map(it => it.uid);
  const other = targetsOf(now).find(it => !approved.includes(it.uid));
  return other
    ? {
        stop: `The repair would have to delete ${other.name}, which requires a new plan.`,
      }
    : {};
}
