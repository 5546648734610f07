import { AppInputs, RepairRun } from '../../model';
import { Condition } from './conditions';

/** Whether new servers have begun from nothing since the repair was approved. Else others may have the data of one that is gone by now. */
function isLostSince({ raft }: AppInputs, { approvedAt }: RepairRun): boolean {
  const { at = '', outdated } = raft?.lost ?? {};
  return !outdated && Date.parse(at) > Date.parse(approvedAt);
}

/**
 * Looks whether servers have formed a cluster of their own while those were
 * replaced that were to go on with their data.
 *
 * @param voters - raft's node ids.
 * @returns what is said then; `undefined` also where the data are restored into
 * a new cluster.
 */
export function leadsWithoutData(
  inputs: AppInputs,
  run: RepairRun,
  leader: string,
  voters: ReadonlyArray<string | undefined>,
): ReturnType<Condition['check']> | undefined {
  const { steps, survivors } = run.plan;
  const isKept = steps.some(({ action }) => action?.type === 'recover-peers');
  const hasVote = survivors.some(({ nodeId }) => voters.includes(nodeId));
  if (!isKept || hasVote || !isLostSince(inputs, run)) return undefined;
  return {
    isMet: false,
    isHopeless: true,
    sentence: `${leader} is the leader of a new, empty cluster: the servers that had the data were replaced. Restore the saved copy.`,
  };
}
