import {
  ConsulMemberFacts,
  GossipSight,
  RaftPeerView,
  ServerDifference,
} from '../../../model';
import { AssessContext } from '../../context';
import { hostOf } from '../addresses';
import { raftConfiguration } from '../raftConfiguration';
import { buildRoster, RosterEntry } from '../roster';
import { ServerView, toServerView } from '../serverView';

/** Who sees whom in gossip. @internal */
interface GossipMatrix {
  /** Names of the members that are shown. */
  members: string[];
  /** What each server says of each of them, by its ordinal; servers that tell nothing are missing. */
  byServer: ReadonlyMap<number, GossipSight[]>;
  /** Client agents that are left out, as all servers see them alike. */
  otherClients: number;
}

/** The views of all servers that answered, with what is looked up in them. @internal */
export interface Comparison {
  /** Views of one moment, in ordinal order: only they are compared. */
  views: readonly ServerView[];
  /** The leader, else the server with the longest log: the others are held against it. */
  reference?: ServerView;
  roster: readonly RosterEntry[];
  sights: GossipMatrix;
  /** Name of the server with this raft address; the address itself where nobody knows it. */
  nameAt(address: string): string;
}

/** Finds one kind of difference. @internal */
export type DifferenceCheck = (comparison: Comparison) => ServerDifference[];

/** Whether a server says that it has no data: no servers in raft, and no log. @internal */
export function isEmpty({ probe }: ServerView): boolean {
  return (
    !probe.raftServers?.length &&
    probe.peers?.length === 0 &&
    !probe.raft?.lastLogIndex
  );
}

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

const NAMELESS = '(unknown)';

/**
 * Finds who has a raft address: by the raft configurations, which also know
 * servers of before, else by the pods of now.
 *
 * @internal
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

/** A matrix with more columns tells nobody anything. */
const MEMBERS = 50;

/** The address that a member has now: its own word, else that of its pod. */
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

/** Servers in the order of their identities, others after them by name. */
function inOrder({ slots }: AssessContext, names: Iterable<string>): string[] {
  const ordinals = new Map(slots.map(({ name, ordinal }) => [name, ordinal]));
  return [...names].sort(
    (a, b) =>
      (ordinals.get(a) ?? Infinity) - (ordinals.get(b) ?? Infinity) ||
      (a < b ? -1 : 1),
  );
}

/**
 * Lays the members lists side by side. Names are unique in gossip, so that the
 * members are told apart by them. A server whose list is empty hides it: it
 * knows itself at least.
 *
 * @internal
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

/** Servers that are looked at are asked every 10 s, and answer within 4 s. What is further apart is not of one moment. */
const SPREAD_MS = 15_000;

function ofOneMoment(views: readonly ServerView[]): ServerView[] {
  const newest = Math.max(...views.map(({ probe }) => Date.parse(probe.at)));
  return views.filter(({ probe }) => Date.parse(probe.at) > newest - SPREAD_MS);
}

/** Who knows most of raft: the leader, else the longest log; where neither is told, whoever names a leader. */
function referenceOf(views: readonly ServerView[]): ServerView | undefined {
  return (
    raftConfiguration(views)?.from ??
    views.find(({ probe }) => probe.leader) ??
    views[0]
  );
}

/** @internal */
export function createComparison(context: AssessContext): {
  comparison: Comparison;
  /** All that answered, also those that are too old to be compared. */
  answered: readonly ServerView[];
  /** Why the others did not, by ordinal. */
  silent: ReadonlyMap<number, string>;
} {
  const answered: ServerView[] = [];
  const silent = new Map<number, string>();
  for (const slot of context.slots) {
    const { view, why } = toServerView(context, slot);
    if (view) answered.push(view);
    else silent.set(slot.ordinal, why);
  }
  const views = ofOneMoment(answered);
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
