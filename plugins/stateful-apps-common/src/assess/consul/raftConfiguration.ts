import { RaftServerFacts } from '../../model';
import { AssessContext } from '../context';
import { isAccessDenied } from '../probeAccess';
import { hostOf } from './addresses';
import { ServerView } from './serverView';

/** The raft configuration to count by, and who told it. @internal */
export interface RaftConfiguration {
  servers: readonly RaftServerFacts[];
  /** Left out where nobody tells it, and we remember it. */
  from?: ServerView;
}

/** Leaders first; then the longer log, as in an election. */
function isBetter(a: ServerView, b: ServerView): boolean {
  const leads = (view: ServerView) => view.probe.raft?.state === 'Leader';
  if (leads(a) !== leads(b)) return leads(a);
  const numbers = (view: ServerView) => [
    leads(view) ? view.probe.raft?.term ?? 0 : 0,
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
 * The raft configuration as the leader has it; without one, as the server with
 * the longest log has it.
 *
 * @internal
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
 * The raft configuration as it was last told, where nobody is left who tells
 * it: no server runs, those that do are empty or wait for a leader, or they
 * are too slow to answer. What is kept from us is not made up for by what we
 * remember.
 *
 * @internal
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
