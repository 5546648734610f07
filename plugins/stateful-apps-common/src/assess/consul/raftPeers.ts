import { hostOf } from './addresses';
import { ServerView } from './ServerView.part';

/**
 * Hosts of the servers in raft, voters or not, as the server tells that knows
 * the most of them. Asked without a token, this is all that is told of raft.
 *
 * @internal
 */
export function raftPeers(views: readonly ServerView[]): ReadonlySet<string> {
  let most = new Set<string>();
  for (const { probe } of views) {
    const { peers = [] } = probe;
    if (peers.length <= most.size) continue;
    const hosts = new Set(peers.map(hostOf).filter(host => host !== undefined));
    if (hosts.size > most.size) most = hosts;
  }
  return most;
}
