import { AppInputs, RepairMove, RepairRun } from '../../model';
import { describeLeftovers } from './leftBehind';
import { unreadPeersInstructions } from './unreadFiles';

/**
 * Ends a repair where nothing may be undone and nothing more be done alone, and
 * says where it stands. Nobody is asked to tell servers once more that they are
 * all there is: one of them may lead by now, and a person looks for it first.
 *
 * @param inputs - left out where the app is not seen.
 */
export function requireOperator(
  run: RepairRun,
  step: number,
  why: string,
  inputs?: AppInputs,
): RepairMove {
  const { plan, steps } = run;
  const isTold = plan.steps[step].action?.type === 'recover-peers';
  const next = isTold ? step + 1 : step;
  const began = steps[next].startedAt !== undefined;
  const left = describeLeftovers(run) + unreadPeersInstructions(run, inputs);
  return {
    move: 'end',
    state: 'needs-person',
    why: `${why} Go on by hand with step ${next + 1} of ${steps.length}${
      began ? ', which may be done in part' : ''
    }: ${plan.steps[next].sentence}${left}`,
  };
}
