import { RepairAction, RepairMove, RepairRun } from '../../model';
import { requireOperator } from '../moves/needsPerson';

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
