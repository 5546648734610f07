import { MemberView, wholeSeconds } from '../../common';
import { RosterEntry } from './RosterEntry';
import { lastQueriedAt, ServerView } from './serverView';

/** The cluster-wide findings that a member's view needs. */
export interface MemberContext {
  leader?: RosterEntry;
  alive: ReadonlyMap<RosterEntry, boolean | undefined>;
  /** Whether the Raft configuration is known. */
  hasConfiguration: boolean;
  /** Hosts of the servers in Raft. */
  peers: ReadonlySet<string>;
  /** The leader's response, which includes autopilot health. */
  leaderView?: ServerView;
}

function raftRole(
  entry: RosterEntry,
  view: ServerView | undefined,
  cluster: MemberContext,
): MemberView['raft'] {
  if (entry === cluster.leader) return 'leader';
  if (!entry.raft && cluster.hasConfiguration) return 'none';
  if (!view) return 'unknown';
  if (!entry.raft && view.probe.peers?.length === 0) return 'none';
  switch (view.probe.raft?.state) {
    case 'Leader':
      return 'leader';
    case 'Follower':
      return 'follower';
    case 'Candidate':
      return 'candidate';
    default:
      return isImpliedFollower(entry, view, cluster) ? 'follower' : 'unknown';
  }
}

/**
 * Infers a follower if the Raft state is hidden: the server is a peer and
 * reports a leader other than itself.
 */
function isImpliedFollower(
  entry: RosterEntry,
  { probe }: ServerView,
  { leader, peers }: MemberContext,
): boolean {
  const ip = entry.slot?.pod?.podIP;
  return (
    !probe.raft &&
    Boolean(probe.leader) &&
    leader !== undefined &&
    ip !== undefined &&
    peers.has(ip)
  );
}

function addNumbers(
  member: MemberView,
  entry: RosterEntry,
  view: ServerView | undefined,
  cluster: MemberContext,
) {
  const { at = '', confirmed } = view?.probe ?? {};
  const newer = confirmed && confirmed.at > at ? confirmed : undefined;
  const raft = newer ? undefined : view?.probe.raft;
  const health = newer ?? cluster.leaderView?.probe.autopilot;
  const autopilot = health?.servers.find(it => it.nodeId === entry.nodeId);
  const lastIndex =
    raft?.lastLogIndex ?? autopilot?.lastIndex ?? entry.raft?.lastIndex;
  if (lastIndex !== undefined) member.lastIndex = lastIndex;
  const lastTerm = raft?.lastLogTerm ?? autopilot?.lastTerm;
  if (lastTerm !== undefined) member.lastTerm = lastTerm;
  const lastContactMs = raft?.lastContactMs ?? autopilot?.lastContactMs;
  if (lastContactMs !== undefined) member.lastContactMs = lastContactMs;
}

/**
 * A timeout is rephrased, because "not reached" would contradict the server's
 * other responses.
 */
function whatIsUnanswered({ probe }: ServerView): string | undefined {
  const [error] = probe.errors;
  return error?.kind === 'timeout'
    ? `The server responded, but ${error.endpoint} timed out.`
    : error?.message;
}

/** The view of one Consul node. */
export function memberView(
  entry: RosterEntry,
  view: ServerView | undefined,
  cluster: MemberContext,
): MemberView {
  const { status, seenAliveBy, knownAt, disagreement } = entry.gossip;
  const podIP = entry.slot?.pod?.podIP;
  // Gossip lists a server as alive for seconds after its pod is gone.
  const gone = cluster.alive.get(entry) === false && status === 'alive';
  const member: MemberView = {
    name: entry.name,
    role: entry.role,
    gossip: gone ? 'unknown' : status,
  };
  if (entry.address && !podIP) member.address = entry.address;
  if (entry.nodeId) member.nodeId = entry.nodeId;
  if (entry.role === 'server') {
    member.raft = raftRole(entry, view, cluster);
    if (entry.raft) member.voter = entry.raft.voter;
    else if (cluster.hasConfiguration) member.voter = false;
    addNumbers(member, entry, view, cluster);
  }
  if (entry.build) member.build = entry.build;
  member.seenAliveBy = knownAt ? [] : seenAliveBy;
  let error = disagreement ?? (view && whatIsUnanswered(view));
  if (gone) {
    error = 'The pod is gone; the servers do not know that yet.';
  }
  if (knownAt) {
    error = `The servers list it at ${knownAt}, but its pod has ${podIP}.`;
  }
  if (error) member.error = error;
  if (view) member.probedAt = wholeSeconds(lastQueriedAt(view.probe));
  return member;
}
