import { ConsulMemberFacts, RaftServerFacts } from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { hostOf, matchesNodeName } from './addresses';
import { wasSeenIn } from './formerServers';
import { AgreedGossip, agreedGossip } from './gossip';
import { keepsRaftData } from './keepsData';
import { RaftConfiguration } from './raftConfiguration';
import { isHiddenByAcl, ServerView } from './serverView';

/** What one server's gossip says of one node. @internal */
export interface GossipObservation {
  status: ConsulMemberFacts['status'];
  /** Address at which that server knows the node, without the port. */
  address: string;
  /** When the server said so, milliseconds since the epoch. */
  at: number;
}

/** Everything that the views say about one Consul node. @internal */
export interface RosterEntry {
  nodeId?: string;
  name: string;
  /** Address in gossip, without the port. */
  address?: string;
  role: 'server' | 'client';
  build?: string;
  /** What gossip says of it, by the ordinal of the server that says so. */
  words: Map<number, GossipObservation>;
  gossip: AgreedGossip;
  /** Its line in the raft configuration. */
  raft?: RaftServerFacts;
  /** Identity whose present pod runs it. */
  slot?: IdentitySlot;
}

/** Stands until all views are laid side by side. */
const NO_GOSSIP: AgreedGossip = { status: 'unknown', seenAliveBy: [] };

function newEntry(
  name: string,
  role: RosterEntry['role'],
  nodeId: string | undefined,
): RosterEntry {
  const entry: RosterEntry = {
    name,
    role,
    words: new Map(),
    gossip: NO_GOSSIP,
  };
  if (nodeId) entry.nodeId = nodeId;
  return entry;
}

function addMember(
  roster: Map<string, RosterEntry>,
  ordinal: number,
  at: number,
  member: ConsulMemberFacts,
) {
  const key = member.nodeId ?? `${member.name} ${member.address}`;
  let entry = roster.get(key);
  if (!entry) {
    entry = newEntry(member.name, member.role, member.nodeId);
    roster.set(key, entry);
  }
  const { status, address } = member;
  entry.words.set(ordinal, { status, address, at });
  if (member.build) entry.build = member.build;
}

function addSelf(roster: Map<string, RosterEntry>, view: ServerView) {
  const { nodeId, nodeName, build, isClient } = view.probe;
  if (!nodeId) return;
  let entry = roster.get(nodeId);
  if (!entry) {
    entry = newEntry(
      nodeName ?? view.slot.name,
      isClient ? 'client' : 'server',
      nodeId,
    );
    roster.set(nodeId, entry);
  }
  if (build) entry.build = build;
  entry.slot = view.slot;
}

/** Survivors call a server that gossip has forgotten `(unknown)`. */
function nameOf(
  { inputs }: AssessContext,
  { node, nodeId }: RaftServerFacts,
): string {
  if (node !== '(unknown)') return node;
  const known = inputs.raft?.servers.find(server => server.nodeId === nodeId);
  return known?.node ?? node;
}

/** Its own word on its address, else the newest of those who see it alive, else the newest. */
function addressInGossip({ words, slot }: RosterEntry): string | undefined {
  const own = slot && words.get(slot.ordinal);
  if (own) return own.address;
  const [best] = [...words.values()].sort(
    (a, b) =>
      Number(b.status === 'alive') - Number(a.status === 'alive') ||
      b.at - a.at,
  );
  return best?.address;
}

/** Its pod gets another address when its machine starts again, and the server still has its data there. */
function isStillIn(
  context: AssessContext,
  slot: IdentitySlot,
  { nodeId }: RosterEntry,
): boolean {
  return (
    wasSeenIn(context, slot, nodeId) &&
    keepsRaftData(context, slot, nodeId, 'container')
  );
}

function hasAddressOf(
  { slots }: AssessContext,
  slot: IdentitySlot,
  { address, name }: RosterEntry,
): boolean {
  return (
    address !== undefined &&
    address === slot.pod?.podIP &&
    // Addresses are given anew: one of another identity is of its earlier pod.
    slots.every(other => other === slot || !matchesNodeName(name, other.name))
  );
}

function isTaken(slot: IdentitySlot, roster: readonly RosterEntry[]): boolean {
  return roster.some(entry => entry.slot === slot);
}

/** Joins servers that do not tell their node id by what else tells in which pod they are. */
function joinSilent(
  context: AssessContext,
  roster: readonly RosterEntry[],
  isIn: typeof isStillIn,
) {
  for (const slot of context.slots) {
    if (!slot.pod || isTaken(slot, roster)) continue;
    const entry = roster.find(item => !item.slot && isIn(context, slot, item));
    if (entry) entry.slot = slot;
  }
}

/** A server that access control hides is known by its pod alone. */
function addHidden(entries: RosterEntry[], views: readonly ServerView[]) {
  for (const view of views) {
    const { slot } = view;
    if (isTaken(slot, entries) || !isHiddenByAcl(view)) continue;
    const entry = newEntry(slot.name, 'server', undefined);
    entry.slot = slot;
    if (slot.pod?.podIP) entry.address = slot.pod.podIP;
    entries.push(entry);
  }
}

/**
 * Lays the views side by side: one entry for each node that gossip, raft or a
 * server itself knows of, joined to the identity whose present pod runs it, by
 * node id, else by what was last seen in that pod, else by name and address. A
 * node of an earlier pod stays without an identity. A server that hides who it
 * is counts as its pod's.
 *
 * @internal
 */
export function buildRoster(
  context: AssessContext,
  views: readonly ServerView[],
  configuration: RaftConfiguration | undefined,
): RosterEntry[] {
  const roster = new Map<string, RosterEntry>();
  for (const { slot, probe } of views) {
    const at = Date.parse(probe.at);
    for (const member of probe.members ?? []) {
      addMember(roster, slot.ordinal, at, member);
    }
  }
  for (const view of views) addSelf(roster, view);
  for (const entry of roster.values()) {
    const address = addressInGossip(entry);
    if (address) entry.address = address;
  }
  for (const server of configuration?.servers ?? []) {
    let entry = roster.get(server.nodeId);
    if (!entry) {
      const node = nameOf(context, server);
      entry = newEntry(node, 'server', server.nodeId);
      const host = hostOf(server.address);
      if (host) entry.address = host;
      roster.set(server.nodeId, entry);
    }
    entry.raft = server;
  }
  const entries = [...roster.values()];
  joinSilent(context, entries, isStillIn);
  joinSilent(context, entries, hasAddressOf);
  addHidden(entries, views);
  const led = new Set(
    views.filter(view => view.probe.leader).map(view => view.slot.ordinal),
  );
  for (const entry of entries) {
    entry.gossip = agreedGossip(entry.words, {
      self: entry.slot?.ordinal,
      podIP: entry.slot?.pod?.podIP,
      led,
    });
  }
  return entries;
}
