import { AssessContext, IdentitySlot } from '../assess/context';
import { hasData, unknownReason } from '../assess/contextQueries';
import { admits, placeOf, tolerates } from '../assess/placement';
import { identityVolumes } from '../assess/volumes/dataLocation';
import { isPinnedTo } from '../assess/volumes/nodeAffinity';
import { matchesLabels } from '../lib/labels';
import { ForecastBlocker, NodeFacts, SeparationFacts } from '../model';
import { joinNames } from './wording';

/** Where a replica's next pod could run. @internal */
type Placement =
  | { found: 'yes'; node: string }
  | { found: 'no'; blocker: ForecastBlocker }
  | { found: 'unknown'; why: string };

/** Why no node fits. @internal */
type UnschedulableReason = Exclude<Placement, { found: 'yes' }>;

/**
 * The nodes that pods occupy, and the nodes that are unschedulable.
 *
 * @internal
 */
interface Occupancy {
  /** The node of each pod, by ordinal. */
  pods: ReadonlyMap<number, string>;
  closed: ReadonlySet<string>;
  /** Nodes that are new or back, and take their pods whatever their state is now. */
  returned?: ReadonlySet<string>;
}

/**
 * The nodes that can run a new pod. Uses the tolerations of the highest
 * ordinal, because a rollout updates that pod first.
 *
 * @internal
 */
function schedulableNodes(
  { inputs, slots }: AssessContext,
  closed: ReadonlySet<string>,
): NodeFacts[] {
  const last = slots.findLast(({ pod }) => pod)?.pod;
  const tolerations = last?.tolerations ?? [];
  return inputs.nodes.filter(
    node => !closed.has(node.name) && admits(node, tolerations),
  );
}

/** The nodes that can mount a replica's volumes. @internal */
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
        sentence: `The volume of ${slot.name} can be mounted only on ${where}. The pod stays Pending until a node there is schedulable.`,
      },
    };
  }
  return able;
}

function isSelected(
  { set }: AssessContext,
  { name, labels }: NodeFacts,
): boolean {
  return (
    set.workload?.nodeTerms?.some(matchExpressions =>
      matchesLabels({ matchExpressions }, { ...labels, 'metadata.name': name }),
    ) ?? true
  );
}

/**
 * Whether a node could run a replica with a new volume, now or once it is replaced.
 *
 * @internal
 */
export function mayRunReplica(
  context: AssessContext,
  node: NodeFacts,
): boolean {
  const tolerations = context.slots.findLast(it => it.pod)?.pod?.tolerations;
  // Kubernetes sets its own taints for conditions that a new node does not have.
  const isReserved = node.taints.some(
    taint =>
      taint.effect !== 'PreferNoSchedule' &&
      !taint.key.startsWith('node.kubernetes.io/') &&
      !tolerations?.some(it => tolerates(it, taint)),
  );
  return !isReserved && isSelected(context, node);
}

/** Whether a replica's node affinity, its PVCs or the cluster leave it only one node. Cordons do not count. @internal */
export function isTiedToNode(
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  const terms = context.set.workload?.nodeTerms ?? [];
  const namesNode =
    terms.length === 1 &&
    terms[0].some(
      ({ key, operator, values }) =>
        ['kubernetes.io/hostname', 'metadata.name'].includes(key) &&
        operator === 'In' &&
        values?.length === 1,
    );
  if (namesNode || !hasData(context, 'nodes')) return namesNode;
  const nodes = context.inputs.nodes.filter(
    it => it.name === slot.pod?.nodeName || mayRunReplica(context, it),
  );
  const able = filterByVolumes(context, slot, nodes);
  return 'found' in able || able.length <= 1;
}

type Rule = SeparationFacts['rules'][number];

/** Whether a rule allows a node, given the nodes of the other replicas. */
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
  // Domains with only unschedulable nodes count too. Nodes without the label do
  // not.
  const places = [...known.values()].flatMap(node => placeAt(node) ?? []);
  const fewest = Math.min(...places.map(countAt));
  return node => {
    const place = placeAt(node);
    return place !== undefined && countAt(place) === fewest;
  };
}

/** Explains that a rule leaves a pod no node. */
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
        sentence: `${name} must be separate from the other replicas (${by} by ${topologyKey}), and no such node is schedulable. The pod stays Pending.`,
      }
    : {
        reason: 'NoNode',
        object,
        sentence: `${name} must run where there are the fewest replicas (${by} by ${topologyKey}), and no node there is schedulable. The pod stays Pending.`,
      };
}

/**
 * The nodes that satisfy the required anti-affinity and spread rules.
 *
 * @param siblings - the node of each other replica.
 *
 * @internal
 */
function applySeparationRules(
  { set, nodes: known }: AssessContext,
  { name }: IdentitySlot,
  nodes: readonly NodeFacts[],
  siblings: readonly string[],
): readonly NodeFacts[] | UnschedulableReason {
  if (!set.separation) {
    // No rule can exclude a node that has no other replica.
    const free = nodes.filter(node => !siblings.includes(node.name));
    return free.length > 0
      ? free
      : {
          found: 'unknown',
          why: 'the anti-affinity and spread rules are unknown',
        };
  }
  let able = nodes;
  for (const rule of set.separation.rules) {
    const { required, topologyKey } = rule;
    if (!required) continue;
    if (able.every(node => placeOf(node, topologyKey) === undefined)) {
      return {
        found: 'unknown',
        why: `pods are separated by the node label ${topologyKey}, which is not read`,
      };
    }
    able = able.filter(allowedBy(rule, known, siblings));
    if (able.length > 0) continue;
    return { found: 'no', blocker: blockerOf(set.name, name, rule) };
  }
  return able;
}

/**
 * Finds a schedulable node for a replica's next pod that can mount its volumes
 * and satisfies the separation rules. Ignores free CPU and memory.
 *
 * @internal
 */
export function findPlacement(
  context: AssessContext,
  ordinal: number,
  { pods, closed, returned }: Occupancy,
): Placement {
  if (!hasData(context, 'nodes')) {
    return { found: 'unknown', why: unknownReason(context, 'nodes') };
  }
  const name = `${context.set.name}-${ordinal}`;
  const slot = { ordinal, name, role: 'replica' as const };
  const home = context.slots.find(each => each.ordinal === ordinal)?.pod;
  if (home?.nodeName && returned?.has(home.nodeName))
    return { found: 'yes', node: home.nodeName };
  const open = schedulableNodes(context, closed);
  if (open.length === 0) {
    return {
      found: 'no',
      blocker: {
        reason: 'NoNode',
        object: `Pod/${name}`,
        sentence: `No node is schedulable, so ${name} stays Pending.`,
      },
    };
  }
  // The current pod's node also fits the next pod, unless a newer template keeps it apart from a replica there.
  const again = open.find(node => node.name === home?.nodeName);
  const siblings = [...pods].flatMap(([other, node]) =>
    other === ordinal ? [] : [node],
  );
  const isShared =
    again &&
    siblings.includes(again.name) &&
    context.set.separation?.rules.some(
      it => it.required && it.by === 'podAntiAffinity',
    );
  if (again && !isShared) return { found: 'yes', node: again.name };
  const able = filterByVolumes(context, slot, open);
  if ('found' in able) return able;
  const selected = able.filter(node => isSelected(context, node));
  if (selected.length === 0) {
    return {
      found: 'no',
      blocker: {
        reason: 'NoNode',
        object: `StatefulSet/${context.set.name}`,
        sentence: `No other schedulable node matches the node selector or node affinity of ${name}. The pod stays Pending.`,
      },
    };
  }
  const free = applySeparationRules(context, slot, selected, siblings);
  if ('found' in free) return free;
  const unused = free.find(node => !siblings.includes(node.name));
  return { found: 'yes', node: (unused ?? free[0]).name };
}
