import { AppInputs, RepairRun } from '../../model';
import { unreadPeers } from '../moves/unreadPeers';

/**
 * Whether there may be a leader though nobody knows what became of the step
 * that tells servers who is left. The best one reads its `peers.json` whenever
 * it starts, and leads by it. Any other that has not read its own is left to a
 * person.
 *
 * @returns what is said of it.
 */
export function mayHaveLeader(
  run: RepairRun,
  step: number,
  inputs: AppInputs,
): string | undefined {
  const { action } = run.plan.steps[step];
  if (action?.type !== 'recover-peers') return undefined;
  const [best] = action.servers;
  const unread = unreadPeers(run, inputs);
  if (unread.some(server => server !== best)) return undefined;
  return unread.length > 0
    ? `${best.pod} leads once it starts again. Whether it does is seen next.`
    : 'All have started again since. Whether one of them leads is seen next.';
}
