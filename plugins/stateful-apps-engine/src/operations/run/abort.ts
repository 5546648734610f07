import { RepairMove, RepairRun, startedChanges } from '../../common';
import { STEPS } from '../steps/STEPS';
import { describeLeftovers, requireOperator } from './instructions';
import { describePause } from './paced';

/**
 * Whether a later step started out of order, which means that the repair is
 * rolling back.
 */
export function isAborting({ steps }: RepairRun, step: number): boolean {
  return steps.slice(step + 1).some(({ startedAt }) => startedAt !== undefined);
}

/**
 * Rolls back and stops a repair before its point of no return. Every started
 * step is rolled back, whether or not it finished. Clients are unblocked first,
 * so that a pod that cannot be deleted does not keep them out.
 */
export function abortEarly(run: RepairRun, why: string): RepairMove {
  const { plan, steps } = run;
  const owed = plan.steps.flatMap(
    ({ action }, index) =>
      (steps[index].startedAt && action && STEPS[action.type]?.rollback) || [],
  );
  if (owed.includes('release-clients')) owed.unshift('release-clients');
  for (const back of owed) {
    const step = plan.steps.findIndex(it => it.action?.type === back);
    if (steps[step]?.outcome === 'failed')
      return requireOperator(run, step, why);
    if (steps[step]?.outcome !== 'done') return { move: 'do', step, why };
  }
  return { move: 'end', state: 'stopped', why };
}

/**
 * Stops a maintenance operation that has started, and lists its changes, which
 * are not rolled back.
 */
export function abortHalfway(run: RepairRun, why: string): RepairMove {
  const begun = startedChanges(run).join(' ');
  return {
    move: 'end',
    state: 'stopped',
    why: `${why} These steps had started and are not rolled back: ${begun}${describePause(run)}`,
  };
}

/**
 * Stops a repair whose point of no return was journaled but had no effect. What
 * it prepared must be removed, because Consul would read a leftover
 * `peers.json` at its next start.
 *
 * @param isTooLate - Whether the removal has timed out.
 */
export function undoAndAbort(
  run: RepairRun,
  step: number,
  why: string,
  isTooLate: boolean,
): RepairMove {
  if (!isTooLate) return { move: 'take-back', step, why };
  const { action } = run.plan.steps[step];
  const todo =
    action?.type === 'recover-peers'
      ? `Consul was not restarted. Do not continue. Delete raft/peers.json in ${action.servers.map(({ pod }) => pod).join(' and ')} before Consul restarts there.`
      : 'No pod was deleted. Do not continue with this plan.';
  return {
    move: 'end',
    state: 'needs-person',
    why: `${why} ${todo}${describeLeftovers(run)}`,
  };
}
