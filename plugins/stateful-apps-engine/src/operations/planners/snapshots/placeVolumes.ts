import {
  groupBy,
  listNames,
  matchesNode,
  NodeFacts,
  VolumeSwap,
} from '../../../common';
import { findPlacement } from '../../../forecast/placement';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { pinnedNodes } from '../../../status/nodeAffinity';
import { takesPods, tolerates } from '../../../status/placement/placement';
import { tolerationsOf } from '../../../status/placement/scheduler';
import { replicaClaims } from './replicaClaims';
import { RestoreTarget } from './restoreSources';

/** Where one replica's new volumes go. */
export interface VolumePlace {
  /** The replica's own node, while it is usable. Otherwise the scheduler decides. */
  home?: string;
  /** A node that seems to fit, for when no staging pod can ask the scheduler. */
  fallback?: string;
  /** The nodes that the other replicas stay on. */
  taken: NodeFacts[];
}

/** The nodes with only the taints that keep a replica out. Those that its selectors exclude count as cordoned. */
function nodesForReplicas(context: AssessContext): NodeFacts[] {
  const { set, inputs } = context;
  const tolerated = tolerationsOf(context);
  return inputs.nodes
    .map(node => ({
      ...node,
      taints: node.taints.filter(
        taint => !tolerated.some(it => tolerates(it, taint)),
      ),
      unschedulable:
        node.unschedulable || !matchesNode(set.placement?.nodeTerms, node),
    }))
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** The node of a replica's pod, of its local volume, or of its last pod. */
function nodeOf(
  context: AssessContext,
  slot: IdentitySlot,
): string | undefined {
  const pinned = replicaClaims(context, [slot]).flatMap(({ claim }) => {
    const volume = context.persistentVolumes.get(claim?.volumeName ?? '');
    return (volume && pinnedNodes(context, volume)) ?? [];
  });
  return (
    slot.pod?.nodeName ??
    pinned[0] ??
    context.inputs.incarnations?.[slot.ordinal]?.nodeName
  );
}

/** Places the new volumes of each restored replica, by ordinal. A volume that is replaced pins its replica nowhere. */
export function placeVolumes(
  context: AssessContext,
  targets: readonly RestoreTarget[],
  replicas: readonly IdentitySlot[],
): Map<number, VolumePlace> {
  const nodes = nodesForReplicas(context);
  const restored = new Map(targets.map(({ slot }) => [slot.ordinal, slot]));
  const isApart = context.set.separation?.rules.some(
    it => it.required && it.by === 'podAntiAffinity',
  );
  const homes = new Map<number, NodeFacts>();
  // Running pods come first, because one may have taken the last node of another replica.
  const slots = [...replicas, ...restored.values()].sort(
    (a, b) => Number(!a.pod?.nodeName) - Number(!b.pod?.nodeName),
  );
  for (const slot of slots) {
    const name = nodeOf(context, slot);
    const node = nodes.find(it => it.name === name);
    if (!node || (isApart && [...homes.values()].includes(node))) continue;
    if (takesPods(node) || !restored.has(slot.ordinal))
      homes.set(slot.ordinal, node);
  }
  const pods = new Map(
    [...homes].map(([ordinal, { name }]) => [ordinal, name]),
  );
  const find = (ordinal: number, claims: AssessContext['claims']) => {
    const place = findPlacement(
      { ...context, claims, slots: [], inputs: { ...context.inputs, nodes } },
      ordinal,
      { pods, closed: new Set() },
    );
    return place.found === 'no' ? undefined : place.node;
  };
  const staying = new Map(
    [...context.claims].filter(
      ([name]) => !targets.some(it => it.name === name),
    ),
  );
  const places = new Map<number, VolumePlace>();
  for (const [ordinal, slot] of restored) {
    const fallback =
      pods.get(ordinal) ??
      find(ordinal, context.claims) ??
      find(ordinal, staying);
    if (fallback) pods.set(ordinal, fallback);
    // The staging pod does not mount the volumes that stay, so the scheduler would ignore them.
    const isTied = replicaClaims(context, [slot]).some(
      it => it.template && staying.has(it.name),
    );
    places.set(ordinal, {
      home: homes.has(ordinal) || isTied ? fallback : undefined,
      fallback,
      taken: [...homes].flatMap(([other, node]) =>
        other === ordinal ? [] : node,
      ),
    });
  }
  return places;
}

/** Names the replicas that a restore may tie to one node. A volume that is known to move between nodes ties none. */
export function sharedNodeNotes(
  context: AssessContext,
  swaps: readonly VolumeSwap[],
): string[] {
  const placed = swaps.filter(it => {
    const volume = context.persistentVolumes.get(it.volume);
    return it.fallbackNode && (!volume || pinnedNodes(context, volume));
  });
  return [...groupBy(placed, it => it.fallbackNode!)].flatMap(own => {
    const pods = [...new Set(own.map(it => it.pod))];
    return pods.length > 1
      ? `The new volumes of ${listNames(pods)} may share ${own[0].fallbackNode}. With node-local storage, the loss of that node then loses all of them.`
      : [];
  });
}
