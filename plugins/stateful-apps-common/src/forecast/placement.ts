import { AssessContext, IdentitySlot } from '../assess/context';
import { hasData, unknownReason } from '../assess/contextQueries';
import { placeOf, takesPods } from '../assess/placement';
import { identityVolumes } from '../assess/volumes/dataLocation';
import { isPinnedTo } from '../assess/volumes/nodeAffinity';
import {
  ForecastBlocker,
  NodeFacts,
  SeparationFacts,
  TolerationFacts,
} from '../model';
import { joinNames } from './wording';

/** Where the next pod of an identity could run. @internal */
type Placement =
  | { found: 'yes'; node: string }
  | { found: 'no'; blocker: ForecastBlocker }
  | { found: 'unknown'; why: string };

/** Why nodes are no places. @internal */
type UnschedulableReason = Exclude<Placement, { found: 'yes' }>;

/** Where pods of the set would be, and where none may go. @internal */
interface Occupancy {
  /** The nodes of its pods, by ordinal. */
  pods: ReadonlyMap<number, string>;
  closed: ReadonlySet<string>;
}

/** Whether a pod that tolerates this bears a taint. @internal */
export function tolerates(
  { key, operator, value, effect }: TolerationFacts,
  taint: NodeFacts['taints'][number],
): boolean {
  return (
    (key === undefined || key === taint.key) &&
    (effect === undefined || effect === taint.effect) &&
    (operator === 'Exists' || value === taint.value)
  );
}

/**
 * The nodes that take pods of the set. The next one tolerates what the last one
 * does, which a roll-out replaces first.
 *
 * @internal
 */
function schedulableNodes(
  { inputs, slots }: AssessContext,
  closed: ReadonlySet<string>,
): NodeFacts[] {
  const last = slots.findLast(({ pod }) => pod)?.pod;
  const tolerations = last?.tolerations ?? [];
  return inputs.nodes.filter(node => {
    const taints = node.taints.filter(
      taint => !tolerations.some(each => tolerates(each, taint)),
    );
    return !closed.has(node.name) && takesPods({ ...node, taints });
  });
}

/** The nodes on which the volumes of an identity can be used. @internal */
function filterByVolumes(
  context: AssessContext,
  slot: IdentitySlot,
  nodes: readonly NodeFacts[],
): readonly NodeFacts[] | UnschedulableReason {
  let able = nodes;
  for (const { claimName } of identityVolumes(context, slot).volumes) {
    const bound = context.claims.get(claimName ?? '')?.volumeName;
    const volume = context.persistentVolumes.get(bound ?? '');
    if (!volume) continue;
    const { name, pinnedToNodes, pinnedToZones } = volume;
    able = able.filter(
      node =>
        (!pinnedToNodes || isPinnedTo(volume, node)) &&
        (pinnedToZones?.includes(node.zone ?? '') ?? true),
    );
    if (able.length > 0) continue;
    const where = joinNames(pinnedToNodes ?? pinnedToZones ?? []);
    return {
      found: 'no',
      blocker: {
        reason: 'PinnedVolume',
        object: `PersistentVolume/${name}`,
        sentence: `The volume of ${slot.name} can be used on ${where} only: its pod waits until that takes pods.`,
      },
    };
  }
  return able;
}

type Rule = SeparationFacts['rules'][number];

/** Whether a rule lets a pod be on a node beside its siblings. */
function allowedBy(
  { by, topologyKey }: Rule,
  known: AssessContext['nodes'],
  siblings: readonly string[],
): (node: NodeFacts) => boolean {
  const placeAt = (node: NodeFacts | undefined) =>
    node && placeOf(node, topologyKey);
  const counts = new Map<string | undefined, number>();
  for (const node of siblings) {
    const place = placeAt(known.get(node));
    counts.set(place, (counts.get(place) ?? 0) + 1);
  }
  const countAt = (place: string | undefined) => counts.get(place) ?? 0;
  if (by === 'podAntiAffinity') return node => countAt(placeAt(node)) === 0;
  // Places whose nodes take no pods count too, and nodes without the label do not.
  const places = [...known.values()].flatMap(node => placeAt(node) ?? []);
  const fewest = Math.min(...places.map(countAt));
  return node => {
    const place = placeAt(node);
    return place !== undefined && countAt(place) === fewest;
  };
}

/** Why a pod waits that finds no node by a rule. */
function blockerOf(
  setName: string,
  name: string,
  { by, topologyKey }: Rule,
): ForecastBlocker {
  const object = `StatefulSet/${setName}`;
  return by === 'podAntiAffinity'
    ? {
        reason: 'AntiAffinity',
        object,
        sentence: `${name} may not share a place with its siblings (${by} by ${topologyKey}), and no free one takes pods: its pod waits for one.`,
      }
    : {
        reason: 'NoNode',
        object,
        sentence: `${name} may only be where the fewest of its siblings are (${by} by ${topologyKey}), and no node there takes pods: its pod waits for one.`,
      };
}

/**
 * The nodes that an identity may use beside its siblings, by the rules that its
 * pod rather waits than breaks.
 *
 * @param siblings - the node of each of them.
 * @internal
 */
function applySeparationRules(
  { set, nodes: known }: AssessContext,
  { name }: IdentitySlot,
  nodes: readonly NodeFacts[],
  siblings: readonly string[],
): readonly NodeFacts[] | UnschedulableReason {
  if (!set.separation) {
    // Where none of them is, none keeps it away.
    const free = nodes.filter(node => !siblings.includes(node.name));
    return free.length > 0
      ? free
      : { found: 'unknown', why: 'what keeps the pods apart is not known' };
  }
  let able = nodes;
  for (const rule of set.separation.rules) {
    const { required, topologyKey } = rule;
    if (!required) continue;
    if (able.every(node => placeOf(node, topologyKey) === undefined)) {
      return {
        found: 'unknown',
        why: `pods are kept apart by the nodes’ label ${topologyKey}, which is not read`,
      };
    }
    able = able.filter(allowedBy(rule, known, siblings));
    if (able.length > 0) continue;
    return { found: 'no', blocker: blockerOf(set.name, name, rule) };
  }
  return able;
}

/**
 * Looks for a node for the next pod of an identity: one that takes pods, can
 * use its volumes and breaks no rule that keeps the pods apart. Room for CPU
 * and memory and node selectors are not looked at.
 *
 * @internal
 */
export function findPlacement(
  context: AssessContext,
  ordinal: number,
  { pods, closed }: Occupancy,
): Placement {
  if (!hasData(context, 'nodes')) {
    return { found: 'unknown', why: unknownReason(context, 'nodes') };
  }
  const name = `${context.set.name}-${ordinal}`;
  const slot = { ordinal, name, role: 'replica' as const };
  const open = schedulableNodes(context, closed);
  if (open.length === 0) {
    return {
      found: 'no',
      blocker: {
        reason: 'NoNode',
        object: `Pod/${name}`,
        sentence: `No node takes pods: ${name} waits for one.`,
      },
    };
  }
  // What its pod has now, the next one can have as well.
  const home = context.slots.find(each => each.ordinal === ordinal)?.pod;
  const again = open.find(node => node.name === home?.nodeName);
  if (again) return { found: 'yes', node: again.name };

  const able = filterByVolumes(context, slot, open);
  if ('found' in able) return able;
  const siblings = [...pods].flatMap(([other, node]) =>
    other === ordinal ? [] : [node],
  );
  const free = applySeparationRules(context, slot, able, siblings);
  if ('found' in free) return free;
  const unused = free.find(node => !siblings.includes(node.name));
  return { found: 'yes', node: (unused ?? free[0]).name };
}
