import { ConsulMemberFacts, RaftServerFacts } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { advertisedHost, hostOf, matchesNodeName } from '../observed/addresses';
import { wasSeenIn } from './formerServers';
import { AgreedGossip, agreedGossip } from './gossip';
import { keepsRaftData } from './keepsData';
import { RaftConfiguration } from './raftConfiguration';
import { dataClaimOf, hasStartedOver, recordsOf } from './recordedServers';
import { RosterEntry } from './RosterEntry';
import {
  hasHiddenLog,
  isEmpty,
  isHiddenByAcl,
  lastQueriedAt,
  ServerView,
} from './serverView';
import { rejectsToken } from './tokenRejection';

/** Placeholder until all views are merged. */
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
  duplicates: readonly ServerView[],
) {
  const duplicate = duplicates.find(
    it =>
      it.probe.nodeId === member.nodeId &&
      advertisedHost(it) === member.address,
  );
  const key = member.nodeId
    ? keyOf(member.nodeId, duplicate)
    : `${member.name} ${member.address}`;
  let entry = roster.get(key);
  if (!entry) {
    entry = newEntry(member.name, member.role, member.nodeId);
    roster.set(key, entry);
  }
  const { status, address } = member;
  entry.words.set(ordinal, { status, address, at });
  if (member.build) entry.build = member.build;
}

/**
 * Of several pods with one node ID, the member is the pod that Raft lists, or
 * else the first.
 */
function isDuplicate(
  view: ServerView,
  views: readonly ServerView[],
  configuration: RaftConfiguration | undefined,
): boolean {
  const { nodeId } = view.probe;
  const twins = views.filter(({ probe }) => nodeId && probe.nodeId === nodeId);
  if (twins.length < 2) return false;
  const listed = configuration?.servers.find(it => it.nodeId === nodeId);
  const host = listed && hostOf(listed.address);
  return view !== (twins.find(it => advertisedHost(it) === host) ?? twins[0]);
}

/** A pod that repeats another pod's node ID is a node of its own, outside Raft. */
function keyOf(nodeId: string, duplicate: ServerView | undefined): string {
  return duplicate ? `${nodeId} ${duplicate.slot.name}` : nodeId;
}

function addSelf(
  roster: Map<string, RosterEntry>,
  view: ServerView,
  duplicates: readonly ServerView[],
) {
  const { nodeId, nodeName, build, isClient } = view.probe;
  if (!nodeId) return;
  const key = keyOf(
    nodeId,
    duplicates.find(it => it === view),
  );
  let entry = roster.get(key);
  if (!entry) {
    entry = newEntry(
      nodeName ?? view.slot.name,
      isClient ? 'client' : 'server',
      nodeId,
    );
    roster.set(key, entry);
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

/**
 * The address that the node reports itself, else the newest "alive"
 * observation, else the newest.
 */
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

/**
 * After a node restart, the pod has a new IP but still has the server's data.
 */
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
    // Pods on the host's network share their IP with each other and with agents.
    (matchesNodeName(name, slot.name) ||
      slots.every(other => other === slot || other.pod?.podIP !== address)) &&
    // IPs are reused: a match under another replica's name is that replica's
    // previous pod.
    slots.every(other => other === slot || !matchesNodeName(name, other.name))
  );
}

function isTaken(slot: IdentitySlot, roster: readonly RosterEntry[]): boolean {
  return roster.some(entry => entry.slot === slot);
}

/** Uses `isIn` to match servers that do not report their node ID to pods. */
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

/**
 * Matches the servers that do not report their node ID. If one rejects the
 * token while there is no leader, its peers and its volume show whether it is
 * a recorded server, whatever its pod and address.
 */
function joinUnidentified(
  context: AssessContext,
  views: readonly ServerView[],
  roster: readonly RosterEntry[],
) {
  const rejecting = views.some(({ probe }) => probe.leader)
    ? []
    : views.filter(({ probe }) => rejectsToken(probe));
  const isSuccessor = (slot: IdentitySlot, { nodeId }: RosterEntry) =>
    rejecting.some(
      it => it.slot === slot && (isEmpty(it) || hasStartedOver(context, slot)),
    ) && recordsOf(context, slot).some(it => it.nodeId === nodeId);
  const hasVolumeOf: typeof isStillIn = (_, slot, { nodeId }) =>
    rejecting.some(it => it.slot === slot && hasHiddenLog(it)) &&
    nodeId !== undefined &&
    recordsOf(context, slot)[0]?.nodeId === nodeId &&
    // A restored or rescued volume has a new PVC.
    (dataClaimOf(context, slot) !== undefined ||
      keepsRaftData(context, slot, nodeId, 'pod'));
  for (const isIn of [isStillIn, hasAddressOf, hasVolumeOf]) {
    joinSilent(
      context,
      roster,
      (_, slot, entry) =>
        isIn(context, slot, entry) && !isSuccessor(slot, entry),
    );
  }
}

/** A server that ACLs hide is identified only by its pod. */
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
 * Merges the views into one entry per node known to gossip, Raft or the server
 * itself. Each entry is matched to the replica whose current pod runs it: by
 * node ID, else by what was last seen in that pod, else by name and address. A
 * node of a previous pod has no replica. A server that ACLs hide is assigned to
 * its pod.
 */
export function buildRoster(
  context: AssessContext,
  views: readonly ServerView[],
  configuration: RaftConfiguration | undefined,
): RosterEntry[] {
  const roster = new Map<string, RosterEntry>();
  const duplicates = views.filter(it => isDuplicate(it, views, configuration));
  for (const { slot, probe } of views) {
    // Autopilot's health confirms the leader's gossip view.
    const at = Date.parse(lastQueriedAt(probe));
    for (const member of probe.members ?? []) {
      addMember(roster, slot.ordinal, at, member, duplicates);
    }
  }
  for (const view of views) addSelf(roster, view, duplicates);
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
  joinUnidentified(context, views, entries);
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
