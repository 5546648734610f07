import { AppInputs, RepairRun } from '../../common';
import { hasProbablyLostData } from '../../status/consul/tokenRejection';
import { createContext } from '../../status/createContext';
import { Condition } from './Condition';

/**
 * Whether new servers formed an empty cluster after the approval. Otherwise,
 * other servers may have replicated the data of a survivor that is gone.
 */
function isLostSince(inputs: AppInputs, { approvedAt }: RepairRun): boolean {
  if (hasProbablyLostData(createContext(inputs))) return true;
  const { at = '', outdated } = inputs.raft?.lost ?? {};
  return !outdated && Date.parse(at) > Date.parse(approvedAt);
}

/**
 * Detects that the survivors were replaced during a restart in place, and new
 * servers formed an empty cluster.
 *
 * @param voters - Raft node IDs.
 * @returns the failed condition, or `undefined` otherwise and for a rebuild.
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
