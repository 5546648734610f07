import { RepairAction, RepairMove, RepairRun } from '../../model';
import { describeLeftovers, requireOperator } from './instructions';
import { startedChanges } from './progress';

/** What takes back what a step changed, by the type of its action. */
const TAKES_BACK: Partial<Record<RepairAction['type'], RepairAction['type']>> =
  {
    'prove-copy': 'remove-rescue',
    'hold-clients': 'release-clients',
  };

/** Whether a later step was begun out of turn: the repair is ending. */
export function isAborting({ steps }: RepairRun, step: number): boolean {
  return steps.slice(step + 1).some(({ startedAt }) => startedAt !== undefined);
}

/**
 * Ends a repair before its point of no return, once all that it changed is as it
 * was. A step that began counts, whether it was done or not.
 */
export function abortEarly(run: RepairRun, why: string): RepairMove {
  const { plan, steps } = run;
  for (const [index, { action }] of plan.steps.entries()) {
    const back = action && TAKES_BACK[action.type];
    if (!back || !steps[index].startedAt) continue;
    const step = plan.steps.findIndex(it => it.action?.type === back);
    if (steps[step]?.outcome === 'failed')
      return requireOperator(run, step, why);
    if (steps[step]?.outcome !== 'done') return { move: 'do', step, why };
  }
  return { move: 'end', state: 'stopped', why };
}

/** Ends a small repair that has begun. What it did is not taken back, and so it is named. */
export function abortHalfway(run: RepairRun, why: string): RepairMove {
  const begun = startedChanges(run).join(' ');
  return {
    move: 'end',
    state: 'stopped',
    why: `${why} These steps had started and are not rolled back: ${begun}`,
  };
}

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
      ? `Consul was not restarted. Do not continue. Delete raft/peers.json in ${action.servers
          .map(({ pod }) => pod)
          .join(' and ')} before Consul restarts there.`
      : 'No pod was deleted. Do not continue with this plan.';
  return {
    move: 'end',
    state: 'needs-person',
    why: `${why} ${todo}${describeLeftovers(run)}`,
  };
}
