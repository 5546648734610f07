import { RaftPeerView } from '../../model';
import { ServerView } from '../consul/ServerView.part';

/**
 * The servers in raft as one server has them: its raft configuration, or,
 * where that is not told, the addresses of its peers. Raft says them in any
 * order.
 *
 * @internal
 */
export function peersOf(
  { probe }: ServerView,
  nameOf: (address: string) => string,
): RaftPeerView[] | undefined {
  const peers: RaftPeerView[] | undefined =
    probe.raftServers?.map(({ address, voter }) => ({
      name: nameOf(address),
      voter,
    })) ?? probe.peers?.map(address => ({ name: nameOf(address) }));
  return peers?.sort((a, b) => (a.name < b.name ? -1 : 1));
}
