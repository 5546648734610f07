import {
  AppInputs,
  AppRef,
  Lineage,
  LineageServer,
  stringifyAppRef,
} from '../../common';
import { isLossAccepted, withEarlierAcceptance } from '../acceptedLoss';

/** Finds the app that ran a server. */
export type LineageLookup = (
  nodeId: string,
) => { ref: AppRef; lineage: Lineage } | undefined;

const MAX_SERVERS = 50;
const MAX_FOUNDERS = 100;

function ownServers(
  { incarnations = {} }: AppInputs,
  members: readonly string[],
): LineageServer[] {
  return Object.entries(incarnations).flatMap(([ordinal, { nodeId, data }]) =>
    nodeId && members.includes(nodeId)
      ? {
          nodeId,
          ordinal: Number(ordinal),
          ...(data && { claim: { name: data.claim, uid: data.claimUid } }),
        }
      : [],
  );
}

/**
 * Whether two apps were ever seen to begin as one cluster: they formed it
 * together, or the empty servers of one joined the other.
 */
function haveSameOrigin(a: Lineage, b: Lineage): boolean {
  const isFoundedBy = ({ founders }: Lineage, other: Lineage) =>
    other.founders.some(id => founders.includes(id)) ||
    other.servers.some(({ nodeId }) => founders.includes(nodeId));
  return isFoundedBy(a, b) || isFoundedBy(b, a);
}

/** Compares the lineage with that of every other app that has a server in its cluster. */
function withOthers(
  lineage: Lineage,
  inputs: AppInputs,
  lookUp: LineageLookup,
): Lineage {
  const { merge, ...rest } = lineage;
  const isAccepted = merge !== undefined && isLossAccepted(merge, inputs);
  let next: Lineage = isAccepted ? rest : lineage;
  for (const nodeId of lineage.members) {
    const other = lookUp(nodeId);
    if (!other || stringifyAppRef(other.ref) === stringifyAppRef(inputs.ref)) {
      continue;
    }
    if (isAccepted || haveSameOrigin(next, other.lineage)) {
      // The servers that show the common origin are eventually forgotten.
      const [shared] = other.lineage.founders;
      if (next.founders.includes(shared)) continue;
      const founders = [...next.founders, shared].slice(0, MAX_FOUNDERS);
      next = { ...next, founders };
    } else if (!next.merge) {
      const found = { at: inputs.now, with: other.ref, nodeId };
      next = { ...next, merge: withEarlierAcceptance(found, inputs) };
    }
  }
  return next;
}

/**
 * Updates an app's lineage. A Raft configuration without any known member
 * starts a new lineage, and servers of two lineages in one configuration are a
 * merge.
 *
 * @param inputs - with the Raft record and incarnations of this observation.
 * @returns the same object if nothing changed.
 *
 * @internal
 */
export function nextLineage(
  previous: Lineage | undefined,
  inputs: AppInputs,
  lookUp: LineageLookup,
): Lineage | undefined {
  const { raft } = inputs;
  if (!raft || raft.isResumed) return previous;
  const members = raft.servers.map(({ nodeId }) => nodeId).sort();
  const own = ownServers(inputs, members);
  if (own.length === 0) return previous;
  const before = previous?.members.some(id => members.includes(id))
    ? previous
    : { founders: members, servers: [] };
  const known = new Map(before.servers.map(it => [it.nodeId, it]));
  for (const server of own) {
    known.set(server.nodeId, { ...known.get(server.nodeId), ...server });
  }
  const servers = [...known.values()].filter(
    ({ nodeId }, index) =>
      members.includes(nodeId) || index >= known.size - MAX_SERVERS,
  );
  const next = withOthers({ ...before, members, servers }, inputs, lookUp);
  return JSON.stringify(next) === JSON.stringify(previous) ? previous : next;
}
