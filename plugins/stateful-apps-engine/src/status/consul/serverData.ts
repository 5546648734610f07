import { IdentityView, RaftRecord } from '../../common';
import { AssessContext } from '../context';
import { isLive } from '../contextQueries';
import { formerIdentity } from './formerServers';
import { QuorumFinding } from './quorum';
import { hasDivergedLog } from './raftMarks';
import { hasStartedOver } from './recordedServers';
import { RosterEntry } from './RosterEntry';
import { ServerStatus } from './serverStatus';
import {
  hasHiddenLog,
  hasRaftLog,
  isEmpty,
  logEndOf,
  ServerView,
} from './serverView';
import { hasProbablyLostData } from './tokenRejection';

/** Whether a log may not continue the recorded one. A new cluster has a log before its election reveals the loss. */
function isUnrelated(
  record: RaftRecord | undefined,
  view: ServerView,
): boolean {
  const { nodeId, raft } = view.probe;
  if (!record || !nodeId || !raft) return false;
  return hasDivergedLog(record, [{ nodeId }], logEndOf(view));
}

/** What each responding server has, by replica ordinal. A silent server proves nothing. */
export function serverData(
  context: AssessContext,
  views: readonly ServerView[],
  quorum: QuorumFinding,
  statuses: ReadonlyMap<RosterEntry, ServerStatus>,
): Map<number, IdentityView['data']> {
  if (!isLive(context, 'pods')) return new Map();
  const { raft, lineage } = context.inputs;
  const voters = [...quorum.voters.keys()].filter(
    it => statuses.get(it) !== 'gone',
  );
  const isRecreated =
    raft?.lost && !raft.lost.outdated && !lineage?.merge && quorum.view.leader;
  const dataOf = (view: ServerView): IdentityView['data'] => {
    if (isEmpty(view))
      // Its volume may still have the data of a voter, in another directory.
      return voters.some(
        it =>
          !it.slot &&
          formerIdentity(context, it) === view.slot &&
          statuses.get(it) === 'away',
      )
        ? undefined
        : 'empty';
    if (!hasRaftLog(view.probe)) return undefined;
    const isVoter = voters.some(it => it.slot === view.slot);
    if (hasProbablyLostData(context)) return 'started-empty';
    // Its log may be that of a new cluster.
    if (hasHiddenLog(view) && !isVoter && hasStartedOver(context, view.slot))
      return undefined;
    if (raft?.lost) return isRecreated && isVoter ? 'started-empty' : undefined;
    if (isUnrelated(raft, view)) return undefined;
    // In a split brain, a server outside the counted voters has data too.
    return isVoter &&
      voters.length === 1 &&
      views.every(it => it === view || !hasRaftLog(it.probe))
      ? 'only-copy'
      : 'present';
  };
  return new Map(views.map(it => [it.slot.ordinal, dataOf(it)]));
}
