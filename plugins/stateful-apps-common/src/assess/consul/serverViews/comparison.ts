import { ConsulMemberFacts, GossipSight } from '../../../model';
import { ServerView } from '../ServerView.part';
import { AssessContext } from '../../context/AssessContext';
import { GossipMatrix } from '../../serverViews/Sights';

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
export function createGossipMatrix(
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
