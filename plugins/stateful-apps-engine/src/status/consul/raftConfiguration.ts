import { RaftServerFacts } from '../../common';
import { AssessContext } from '../context';
import { hostOf } from '../observed/addresses';
import { isAccessDenied } from './probeAccess';
import { ServerView } from './serverView';

/** The Raft configuration for the quorum count, and its source. */
export interface RaftConfiguration {
  servers: readonly RaftServerFacts[];
  /** Absent if the configuration comes from the record. */
  from?: ServerView;
}

/** Leaders first; then the longer log, as in an election. */
function isBetter(a: ServerView, b: ServerView): boolean {
  const leads = (view: ServerView) => view.probe.raft?.state === 'Leader';
  if (leads(a) !== leads(b)) return leads(a);
  const numbers = (view: ServerView) => [
    leads(view) ? (view.probe.raft?.term ?? 0) : 0,
    view.probe.raft?.lastLogTerm ?? 0,
    view.probe.raft?.lastLogIndex ?? 0,
    Date.parse(view.probe.at),
  ];
  const [left, right] = [numbers(a), numbers(b)];
  for (const [index, value] of left.entries()) {
    if (value !== right[index]) return value > right[index];
  }
  return false;
}

/**
 * The leader's Raft configuration or, without a leader, that of the server with
 * the longest log.
 */
export function raftConfiguration(
  views: readonly ServerView[],
): RaftConfiguration | undefined {
  let best: ServerView | undefined;
  for (const view of views) {
    if (!view.probe.raftServers?.length) continue;
    if (!best || isBetter(view, best)) best = view;
  }
  return best?.probe.raftServers
    ? { servers: best.probe.raftServers, from: best }
    : undefined;
}

/**
 * The recorded Raft configuration, for when no server reports one: none is
 * running, or they are empty, leaderless or too slow. The record never
 * substitutes for denied access.
 */
export function recordedConfiguration(
  context: AssessContext,
  views: readonly ServerView[],
): RaftConfiguration | undefined {
  const { raft } = context.inputs;
  if (!raft || isAccessDenied(context)) return undefined;
  if (views.some(({ probe }) => probe.leader)) return undefined;
  return {
    servers: raft.servers.map(server => ({ ...server, leader: false })),
  };
}

/**
 * Hosts of the servers in Raft, including non-voters, from the longest peer
 * list. Without a token, this is all that Consul reveals about Raft.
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
