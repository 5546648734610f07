import { MemberView, QuorumView } from '../../model';
import { AssessContext } from '../context';
import { isLive, unknownReason } from '../contextQueries';
import { findLeader, keptLeadershipWithout, LeaderFinding } from './leader';
import { memberView } from './memberView';
import { QuorumFinding, quorumView } from './quorum';
import {
  raftConfiguration,
  raftPeers,
  recordedConfiguration,
} from './raftConfiguration';
import {
  findPartitioned,
  findUnanswered,
  UnansweredRequests,
} from './reachability';
import { buildRoster, RosterEntry } from './roster';
import {
  classifyServer,
  hasReplacementVoter,
  ServerStatus,
} from './serverStatus';
import { isHiddenByAcl, ServerView, toServerView } from './serverView';

/** Consul as a whole: members, leader, quorum. @internal */
export interface ConsulFinding {
  views: readonly ServerView[];
  /** What is missing to count the quorum by, once for each server. */
  unanswered: readonly UnansweredRequests[];
  /** Members by the ordinal of the identity that runs them. */
  members: ReadonlyMap<number, MemberView>;
  /** Ordinals of the identities whose servers the others know at another address only. */
  elsewhere: ReadonlySet<number>;
  others: MemberView[];
  leader: LeaderFinding;
  quorum: QuorumView;
  /** The server whose raft configuration the quorum is counted by; left out where none tells it, or only our own record does. */
  countedBy?: ServerView;
  /** More voters are gone than writes allow. */
  quorumLost: boolean;
  /** It is lost, and enough of them still have their data to make it whole again. */
  canReturn: boolean;
  /** All voters, be they of the set or not, and whether each is alive; empty where they are not known. */
  voters: ReadonlyMap<RosterEntry, boolean | undefined>;
  /** Of these voters those that are alive and do not follow the leader. */
  cutOff: ReadonlySet<RosterEntry>;
  /** What has become of each node that is known. */
  serverStatuses: ReadonlyMap<RosterEntry, ServerStatus>;
  /** Voters that are not alive, be they of the set or not. */
  deadVoters: readonly RosterEntry[];
  /** All servers that answer are empty: no raft configuration, no peers, no log. */
  empty: boolean;
}

function isEmpty(view: ServerView): boolean {
  const { probe } = view;
  return (
    (probe.raft !== undefined || !isHiddenByAcl(view)) &&
    !probe.raftServers?.length &&
    probe.peers?.length === 0 &&
    (probe.raft?.lastLogIndex ?? 0) === 0
  );
}

function whyNoConfiguration(
  context: AssessContext,
  views: readonly ServerView[],
  [first]: readonly UnansweredRequests[],
): string {
  const { probingOff } = context.inputs;
  if (!isLive(context, 'pods')) return unknownReason(context, 'pods');
  if (probingOff) return probingOff;
  if (views.length > 0 && views.every(isEmpty)) {
    return 'no server has a Raft configuration yet';
  }
  if (first) return first.error.message;
  return views.length > 0
    ? 'no server reports the Raft configuration'
    : 'no server could be queried';
}

function isAlive(fate: ServerStatus): boolean | undefined {
  return fate === 'unknown' ? undefined : fate === 'alive';
}

function canReturn(
  { voters, view }: QuorumFinding,
  serverStatuses: ReadonlyMap<RosterEntry, ServerStatus>,
): boolean {
  const left = [...voters.keys()].filter(
    entry => serverStatuses.get(entry) !== 'gone',
  );
  return left.length >= (view.needed ?? 0);
}

/** The leader proves a quorum that the count misses, so the count is not to be relied on. */
function heldByLeader(counted: QuorumFinding, leader: string): QuorumFinding {
  const { voters, aliveVoters, needed } = counted.view;
  const sentence = `${leader} is the leader, so writes succeed, although only ${aliveVoters} of ${voters} voters are known to be alive. The failure tolerance is unknown.`;
  return {
    ...counted,
    view: { leader, voters, aliveVoters, needed, sentence },
    dead: [],
    lost: false,
  };
}

/** A member of an identity that no view knows: not asked, or not in gossip. */
function unknownMember(name: string, why: string): MemberView {
  return {
    name,
    role: 'server',
    gossip: 'unknown',
    raft: 'unknown',
    error: why,
  };
}

/** @internal */
export function assessConsul(context: AssessContext): ConsulFinding {
  const views: ServerView[] = [];
  const unheard: ServerView[] = [];
  const reasons = new Map<number, string>();
  for (const slot of context.slots) {
    if (!slot.pod) continue;
    const { view, why, silent } = toServerView(context, slot);
    if (view) views.push(view);
    else reasons.set(slot.ordinal, why);
    if (silent) unheard.push(silent);
  }
  const unanswered = findUnanswered(views, unheard);
  const configuration =
    raftConfiguration(views) ?? recordedConfiguration(context, views);
  const roster = buildRoster(context, views, configuration);
  const serverStatuses = new Map<RosterEntry, ServerStatus>();
  const alive = new Map<RosterEntry, boolean | undefined>();
  for (const entry of roster) {
    const fate = classifyServer(context, views, entry);
    serverStatuses.set(entry, fate);
    alive.set(entry, hasReplacementVoter(views, entry) || isAlive(fate));
  }
  const leader = findLeader(views, roster, alive);
  const cutOff = findPartitioned(views, alive, leader.entry);
  const peers = raftPeers(views);
  const counted = quorumView(
    // Without the pods of now nobody can tell which servers are alive.
    isLive(context, 'pods') ? roster : [],
    alive,
    leader,
    cutOff,
    peers.size,
    whyNoConfiguration(context, views, unanswered),
  );
  const [leading] = leader.claimants;
  const quorum =
    counted.lost && keptLeadershipWithout(context, leading, counted.dead)
      ? heldByLeader(counted, leading.slot.name)
      : counted;

  const members = new Map<number, MemberView>();
  const elsewhere = new Set<number>();
  const others: MemberView[] = [];
  const around = {
    leader: leader.entry,
    alive,
    hasConfiguration: configuration !== undefined,
    peers,
    leaderView: views.find(view => view.slot === leader.entry?.slot),
  };
  for (const entry of roster) {
    const view = views.find(item => item.slot === entry.slot);
    const member = memberView(entry, view, around);
    if (!entry.slot) {
      others.push(member);
      continue;
    }
    if (entry.gossip.knownAt) elsewhere.add(entry.slot.ordinal);
    const why = reasons.get(entry.slot.ordinal);
    members.set(entry.slot.ordinal, why ? { ...member, error: why } : member);
  }
  for (const [ordinal, why] of reasons) {
    const name = `${context.set.name}-${ordinal}`;
    if (members.has(ordinal)) continue;
    const build = context.inputs.incarnations?.[ordinal]?.agent?.build;
    members.set(ordinal, {
      ...unknownMember(name, why),
      ...(build && { build }),
    });
  }
  others.sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    views,
    unanswered,
    members,
    elsewhere,
    others,
    leader,
    quorum: quorum.view,
    countedBy: configuration?.from,
    quorumLost: quorum.lost,
    canReturn: quorum.lost && canReturn(quorum, serverStatuses),
    voters: quorum.voters,
    cutOff,
    serverStatuses,
    deadVoters: quorum.dead,
    empty: views.length > 0 && views.every(isEmpty),
  };
}
