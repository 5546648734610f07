import { RepairMove, RepairRun } from '../../model';
import { describeLeftovers } from './leftBehind';

/**
 * Ends a repair whose point of no return was decided on, and of which nothing
 * was done: what it has prepared may not stay. A `peers.json` would be read at
 * the next start of Consul, whenever that is.
 *
 * @param isTooLate - whether that was tried for long enough.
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
      ? `Consul was not restarted. Do not go on, and delete the file raft/peers.json in ${action.servers
          .map(({ pod }) => pod)
          .join(' and ')} before Consul starts there again.`
      : 'No pod was deleted. Do not go on with this plan.';
  return {
    move: 'end',
    state: 'needs-person',
    why: `${why} ${todo}${describeLeftovers(run)}`,
  };
}
