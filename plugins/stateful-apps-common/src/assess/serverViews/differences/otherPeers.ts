import { RaftPeerView } from '../../../model';
import { ServerView } from '../../consul/ServerView.part';
import { listNames } from '../../listNames';
import { Comparison, DifferenceCheck } from '../Comparison';
import { isEmpty } from '../isEmpty';
import { peersOf } from '../peersOf';

/** By what two sets of peers are compared: node ids, which outlive addresses, where both servers tell them. */
function keyOf({ probe }: ServerView, byNodeId: boolean): string | undefined {
  const keys = byNodeId
    ? probe.raftServers?.map(({ nodeId, voter }) => `${nodeId} ${voter}`)
    : probe.peers;
  return keys && [...keys].sort().join();
}

function differ(a: ServerView, b: ServerView): boolean {
  const byNodeId = Boolean(a.probe.raftServers && b.probe.raftServers);
  const [one, other] = [keyOf(a, byNodeId), keyOf(b, byNodeId)];
  return one !== undefined && other !== undefined && one !== other;
}

function list({ nameAt }: Comparison, view: ServerView): string {
  const withVote = ({ name, voter }: RaftPeerView) =>
    voter === false ? `${name} (no vote)` : name;
  return listNames((peersOf(view, nameAt) ?? []).map(withVote)) || 'nobody';
}

/** Servers that have others in raft than the reference has. @internal */
export const findPeerMismatch: DifferenceCheck = comparison => {
  const { views, reference } = comparison;
  if (!reference) return [];
  return views
    .filter(view => !isEmpty(view) && differ(view, reference))
    .map(view => ({
      reason: 'OtherPeers',
      servers: [view.slot.ordinal],
      fields: ['peers'],
      sentence: `${view.slot.name} has ${list(comparison, view)} in raft; ${
        reference.slot.name
      } has ${list(comparison, reference)}.`,
      explanation:
        'The configuration comes with the log, and that of the leader counts. If the difference stays, this server does not get the log.',
    }));
};
