import {
  ConsulMemberFacts,
  GossipSight,
  RaftPeerView,
  ServerDifference,
} from '../../../common';
import { AssessContext } from '../../context';
import { hostOf } from '../../observed/addresses';
import { raftConfiguration } from '../raftConfiguration';
import { buildRoster } from '../roster';
import { RosterEntry } from '../RosterEntry';
import { ServerView, toServerView } from '../serverView';

/** Each server's gossip view of each member. */
interface GossipMatrix {
  /** Names of the members that are shown. */
  members: string[];
  /**
   * Each server's observations, by ordinal. Servers without a member list are
   * absent.
   */
  byServer: ReadonlyMap<number, GossipSight[]>;
  /** The number of client agents omitted because all servers agree on them. */
  otherClients: number;
}

/** The views of the responding servers, with lookups. */
export interface Comparison {
  /** The simultaneous views, in ordinal order. Only these are compared. */
  views: readonly ServerView[];
  /** The baseline: the leader, else the server with the longest log. */
  reference?: ServerView;
  roster: readonly RosterEntry[];
  sights: GossipMatrix;
  /**
   * The name of the server at a Raft address, or the address if it is unknown.
   */
  nameAt(address: string): string;
}

/** Finds one kind of difference. */
export type DifferenceCheck = (comparison: Comparison) => ServerDifference[];

/**
 * A server's Raft peers: from its configuration, else from its peer addresses.
 * Sorted, because Raft returns them in any order.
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

const NAMELESS = '(unknown)';

/**
 * Resolves a Raft address to a name: by the Raft configurations, which include
 * previous servers, else by the current pods.
 */
function nameAt(
  { slots }: AssessContext,
  views: readonly ServerView[],
  roster: readonly RosterEntry[],
  address: string,
): string {
  const nodeId = views
    .flatMap(({ probe }) => probe.raftServers ?? [])
    .find(server => server.address === address)?.nodeId;
  const entry = roster.find(it => nodeId !== undefined && it.nodeId === nodeId);
  if (entry && entry.name !== NAMELESS) return entry.name;
  const host = hostOf(address);
  const slot = slots.find(({ pod }) => host && pod?.podIP === host);
  return slot?.name ?? address;
}

/** A wider matrix would be unreadable. */
const MEMBERS = 50;

/** Each member's current address: as it reports it, else its pod's IP. */
function addressesNow(
  { slots }: AssessContext,
  views: readonly ServerView[],
): Map<string, string> {
  const addresses = new Map<string, string>();
  for (const { name, pod } of slots) {
    if (pod?.podIP) addresses.set(name, pod.podIP);
  }
  for (const { probe } of views) {
    const self = probe.members?.find(({ nodeId }) => nodeId === probe.nodeId);
    if (self && probe.nodeId) addresses.set(self.name, self.address);
  }
  return addresses;
}

function sight(
  name: string,
  member: ConsulMemberFacts | undefined,
  address: string | undefined,
): GossipSight {
  if (!member) return { name, status: 'absent' };
  return {
    name,
    status: member.status === 'none' ? 'unknown' : member.status,
    ...(address && address !== member.address && { address: member.address }),
  };
}

/** Replicas in ordinal order, then other names alphabetically. */
function inOrder({ slots }: AssessContext, names: Iterable<string>): string[] {
  const ordinals = new Map(slots.map(({ name, ordinal }) => [name, ordinal]));
  return [...names].sort(
    (a, b) =>
      (ordinals.get(a) ?? Infinity) - (ordinals.get(b) ?? Infinity) ||
      (a < b ? -1 : 1),
  );
}

/**
 * Combines the member lists, keyed by name, which is unique in gossip. An empty
 * list is hidden by ACLs, because a server always knows itself.
 */
function createGossipMatrix(
  context: AssessContext,
  views: readonly ServerView[],
): GossipMatrix {
  const lists = new Map<number, Map<string, ConsulMemberFacts>>();
  const servers = new Set<string>();
  const clients = new Set<string>();
  for (const { slot, probe } of views) {
    if (!probe.members?.length) continue;
    const list = new Map<string, ConsulMemberFacts>();
    for (const member of probe.members) {
      list.set(member.name, member);
      (member.role === 'server' ? servers : clients).add(member.name);
    }
    lists.set(slot.ordinal, list);
  }
  const all = [...lists.values()];
  const differently = [...clients].filter(
    name =>
      !servers.has(name) &&
      new Set(all.map(list => list.get(name)?.status)).size > 1,
  );
  const addresses = addressesNow(context, views);
  const members = [
    ...inOrder(context, servers),
    ...inOrder(context, differently),
  ].slice(0, MEMBERS);
  const byServer = new Map(
    [...lists].map(([ordinal, list]) => [
      ordinal,
      members.map(name => sight(name, list.get(name), addresses.get(name))),
    ]),
  );
  const alike = [...clients].filter(name => !servers.has(name)).length;
  return { members, byServer, otherClients: alike - differently.length };
}

/**
 * Responses further apart than this are not simultaneous. Watched servers are
 * polled every 10 s and respond within 4 s.
 */
const SPREAD_MS = 15_000;

function simultaneous(views: readonly ServerView[]): ServerView[] {
  const newest = Math.max(...views.map(({ probe }) => Date.parse(probe.at)));
  return views.filter(({ probe }) => Date.parse(probe.at) > newest - SPREAD_MS);
}

/**
 * The best-informed server: the leader, else the longest log, else any server
 * that reports a leader.
 */
function referenceOf(views: readonly ServerView[]): ServerView | undefined {
  return (
    raftConfiguration(views)?.from ??
    views.find(({ probe }) => probe.leader) ??
    views[0]
  );
}

export function createComparison(context: AssessContext): {
  comparison: Comparison;
  /** All servers that responded, including responses too old to compare. */
  answered: readonly ServerView[];
  /** Why the other servers have no response, by ordinal. */
  silent: ReadonlyMap<number, string>;
} {
  const answered: ServerView[] = [];
  const silent = new Map<number, string>();
  for (const slot of context.slots) {
    const { view, why } = toServerView(context, slot);
    if (view) answered.push(view);
    else silent.set(slot.ordinal, why);
  }
  const views = simultaneous(answered);
  const roster = buildRoster(context, answered, raftConfiguration(answered));
  return {
    comparison: {
      views,
      reference: referenceOf(views),
      roster,
      sights: createGossipMatrix(context, answered),
      nameAt: address => nameAt(context, answered, roster, address),
    },
    answered,
    silent,
  };
}
