import { IdentityView, MemberView, QuorumView } from '../../common';
import { AssessContext } from '../context';
import { isLive, unknownReason } from '../contextQueries';
import { findLeader, keptLeadershipWithout, LeaderFinding } from './leader';
import { placeLeftoverVoters } from './leftoverVoters';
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
import { buildRoster } from './roster';
import { RosterEntry } from './RosterEntry';
import { serverData } from './serverData';
import {
  classifyServer,
  hasReplacementVoter,
  ServerStatus,
} from './serverStatus';
import { isEmpty, ServerView, toServerView } from './serverView';

/** The state of the Consul cluster: members, leader and quorum. */
export interface ConsulFinding {
  views: readonly ServerView[];
  /** The failed requests that prevent counting the quorum, one per server. */
  unanswered: readonly UnansweredRequests[];
  /** Members by replica ordinal. */
  members: ReadonlyMap<number, MemberView>;
  /** What the responding servers have, by replica ordinal. */
  data: ReadonlyMap<number, IdentityView['data']>;
  /** Ordinals of the servers that the others know only at another address. */
  elsewhere: ReadonlySet<number>;
  others: MemberView[];
  leader: LeaderFinding;
  quorum: QuorumView;
  /**
   * The server whose Raft configuration is used for the count. Absent if there
   * is no configuration, or only the recorded one.
   */
  countedBy?: ServerView;
  /** Too few voters are alive for writes. */
  quorumLost: boolean;
  /** Quorum is lost, but enough voters still have their data to restore it. */
  canReturn: boolean;
  /**
   * All voters, inside or outside the StatefulSet, and whether each is alive.
   * Empty if unknown.
   */
  voters: ReadonlyMap<RosterEntry, boolean | undefined>;
  /** Voters that are alive but do not follow the leader. */
  cutOff: ReadonlySet<RosterEntry>;
  /** The status of each known node. */
  serverStatuses: ReadonlyMap<RosterEntry, ServerStatus>;
  /** Voters that are not alive, inside or outside the StatefulSet. */
  deadVoters: readonly RosterEntry[];
  /** All responding servers are empty: no Raft configuration, peers or log. */
  empty: boolean;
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

function isAlive(status: ServerStatus): boolean | undefined {
  return status === 'unknown' ? undefined : status === 'alive';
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
  const { voters = 0, aliveVoters = 0, needed } = counted.view;
  const sentence = `${leader} is the leader, so writes succeed, although only ${aliveVoters} of ${voters} voters are known to be alive. The failure tolerance is unknown.`;
  return {
    ...counted,
    view: {
      leader,
      voters,
      aliveVoters,
      needed,
      unknownVoters: voters - aliveVoters,
      sentence,
    },
    dead: [],
    lost: false,
  };
}

/**
 * The member of a replica that no server reports: not queried, or not in
 * gossip.
 */
function unknownMember(name: string, why: string): MemberView {
  return {
    name,
    role: 'server',
    gossip: 'unknown',
    raft: 'unknown',
    error: why,
  };
}

export function assessConsul(context: AssessContext): ConsulFinding {
  const views: ServerView[] = [];
  const unresponsive: ServerView[] = [];
  const reasons = new Map<number, string>();
  for (const slot of context.slots) {
    if (!slot.pod) continue;
    const { view, why, silent } = toServerView(context, slot);
    if (view) views.push(view);
    else reasons.set(slot.ordinal, why);
    if (silent) unresponsive.push(silent);
  }
  const unanswered = findUnanswered(views, unresponsive);
  const configuration =
    raftConfiguration(views) ?? recordedConfiguration(context, views);
  const roster = buildRoster(context, views, configuration);
  placeLeftoverVoters(context, views, roster);
  const serverStatuses = new Map<RosterEntry, ServerStatus>();
  const alive = new Map<RosterEntry, boolean | undefined>();
  for (const entry of roster) {
    const status = classifyServer(context, views, entry);
    serverStatuses.set(entry, status);
    alive.set(entry, hasReplacementVoter(views, entry) || isAlive(status));
  }
  const leader = findLeader(views, roster, alive);
  const cutOff = findPartitioned(views, alive, leader.entry);
  const peers = raftPeers(views);
  const counted = quorumView(
    // Without a live watch on pods, it is unknown which servers are alive.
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
  for (const { slot } of views) {
    if (members.has(slot.ordinal)) continue;
    reasons.set(slot.ordinal, 'It responds, but matches no known member.');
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
    data: serverData(context, views, quorum, serverStatuses),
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
