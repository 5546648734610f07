import { wholeSeconds } from '../../lib/format';
import { MemberView } from '../../model';
import { RosterEntry } from './roster';
import { ServerView } from './serverView';

/** What the views together say, as far as one member needs it. @internal */
export interface MemberContext {
  leader?: RosterEntry;
  alive: ReadonlyMap<RosterEntry, boolean | undefined>;
  /** Whether the raft configuration is known at all. */
  hasConfiguration: boolean;
  /** Hosts of the servers in raft. */
  peers: ReadonlySet<string>;
  /** Autopilot's health as the leader tells it. */
  leaderView?: ServerView;
}

function raftRole(
  entry: RosterEntry,
  view: ServerView | undefined,
  around: MemberContext,
): MemberView['raft'] {
  if (entry === around.leader) return 'leader';
  if (!entry.raft && around.hasConfiguration) return 'none';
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
      return followsUntold(entry, view, around) ? 'follower' : 'unknown';
  }
}

/** Where a server may not tell its raft state: it is in raft, and knows a leader other than itself. */
function followsUntold(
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
  around: MemberContext,
) {
  const raft = view?.probe.raft;
  const autopilot = around.leaderView?.probe.autopilot?.servers.find(
    server => server.nodeId === entry.nodeId,
  );
  const lastIndex =
    raft?.lastLogIndex ?? autopilot?.lastIndex ?? entry.raft?.lastIndex;
  if (lastIndex !== undefined) member.lastIndex = lastIndex;
  const lastTerm = raft?.lastLogTerm ?? autopilot?.lastTerm;
  if (lastTerm !== undefined) member.lastTerm = lastTerm;
  const lastContactMs = raft?.lastContactMs ?? autopilot?.lastContactMs;
  if (lastContactMs !== undefined) member.lastContactMs = lastContactMs;
}

/** Beside what a server has told, that it was not reached would read as a contradiction. */
function whatIsUnanswered({ probe }: ServerView): string | undefined {
  const [error] = probe.errors;
  return error?.kind === 'timeout'
    ? `The server responded, but ${error.endpoint} timed out.`
    : error?.message;
}

/** One Consul node as people see it. @internal */
export function memberView(
  entry: RosterEntry,
  view: ServerView | undefined,
  around: MemberContext,
): MemberView {
  const { status, seenAliveBy, knownAt, disagreement } = entry.gossip;
  const podIP = entry.slot?.pod?.podIP;
  // Gossip goes on to call it alive for seconds after its pod is gone.
  const gone = around.alive.get(entry) === false && status === 'alive';
  const member: MemberView = {
    name: entry.name,
    role: entry.role,
    gossip: gone ? 'unknown' : status,
  };
  if (entry.address && !podIP) member.address = entry.address;
  if (entry.nodeId) member.nodeId = entry.nodeId;
  if (entry.role === 'server') {
    member.raft = raftRole(entry, view, around);
    if (entry.raft) member.voter = entry.raft.voter;
    else if (around.hasConfiguration) member.voter = false;
    addNumbers(member, entry, view, around);
  }
  if (entry.build) member.build = entry.build;
  member.seenAliveBy = knownAt ? [] : seenAliveBy;
  let error = disagreement ?? (view && whatIsUnanswered(view));
  if (gone) {
    error = 'The pod is gone; the servers have not detected that yet.';
  }
  if (knownAt) {
    error = `The servers list it at ${knownAt}, but its pod has ${podIP}.`;
  }
  if (error) member.error = error;
  if (view) member.probedAt = wholeSeconds(view.probe.at);
  return member;
}
