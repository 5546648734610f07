import {
  canMount,
  ForecastBlocker,
  listFirst,
  matchesNode,
  NodeFacts,
  NodeRequirement,
} from '../common';
import { AssessContext, IdentitySlot } from '../status/context';
import { hasData, unknownReason } from '../status/contextQueries';
import { tolerates } from '../status/placement/placement';
import {
  boundVolumes,
  fittingNodes,
  Obstacle,
  tolerationsOf,
} from '../status/placement/scheduler';
import { joinNames } from './wording';

const COMPUTE_TYPE = 'eks.amazonaws.com/compute-type';

/** Where a replica's next pod could run. */
type Placement =
  | { found: 'yes'; node: string }
  | { found: 'no'; blocker: ForecastBlocker }
  /** `node` passes every constraint that is modeled. */
  | { found: 'unknown'; why: string; node?: string };

/** The nodes that pods occupy, and the nodes that are unschedulable. */
interface Occupancy {
  /** The node of each pod, by ordinal. */
  pods: ReadonlyMap<number, string>;
  closed: ReadonlySet<string>;
  /** The pods that are gone. If it is set, other unready pods keep their nodes. */
  stopped?: ReadonlySet<number>;
  /** Nodes that are new or back, and take their pods whatever their state is now. */
  returned?: ReadonlySet<string>;
}

/**
 * Whether a node could run a replica with a new volume, now or once it is replaced.
 */
export function mayRunReplica(
  context: AssessContext,
  node: NodeFacts,
): boolean {
  const tolerations = tolerationsOf(context);
  // Kubernetes sets its own taints for conditions that a new node does not have.
  const isReserved = node.taints.some(
    taint =>
      taint.effect !== 'PreferNoSchedule' &&
      !taint.key.startsWith('node.kubernetes.io/') &&
      !tolerations.some(it => tolerates(it, taint)),
  );
  return !isReserved && matchesNode(context.set.placement?.nodeTerms, node);
}

/** Whether a replica's node affinity, its PVCs or the cluster leave it only one node. Cordons do not count. */
export function isTiedToNode(
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  const terms = context.set.placement?.nodeTerms ?? [];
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
  const volumes = boundVolumes(context, slot);
  return (
    nodes.filter(node => volumes.every(it => !it || canMount(it, node)))
      .length <= 1
  );
}

function describeRequirement({
  key,
  operator,
  values,
}: NodeRequirement): string {
  return operator === 'In' && values.length === 1
    ? `${key}=${values[0]}`
    : `${key} ${operator} ${listFirst(values)}`.trim();
}

function blockerOf(
  { set, inputs }: AssessContext,
  name: string,
  obstacle: Obstacle,
): ForecastBlocker {
  const object = `StatefulSet/${set.name}`;
  const pending = 'The pod stays Pending, unless an autoscaler adds a node.';
  switch (obstacle.by) {
    case 'taints':
      return {
        reason: 'NoNode',
        object: `Pod/${name}`,
        sentence: `No node is schedulable, so ${name} stays Pending.`,
      };
    case 'selector': {
      const terms = set.placement?.nodeTerms ?? [];
      const wanted = terms.map(it => it.map(describeRequirement).join(' and '));
      // Taints and volumes have already excluded the nodes that match.
      const usable = inputs.nodes.some(it => matchesNode(terms, it))
        ? ' that suits the tolerations and volumes'
        : '';
      return {
        reason: 'NoNode',
        object,
        sentence: `No schedulable node${usable} has ${wanted.join(', or ')}, which the node selector or node affinity of ${name} requires. ${pending}`,
      };
    }
    case 'volume': {
      const { volume } = obstacle;
      const where = volume.pinnedToNodes ?? volume.pinnedToZones;
      return {
        reason: 'PinnedVolume',
        object: `PersistentVolume/${volume.name}`,
        sentence: `The volume of ${name} can be mounted only on ${
          where ? joinNames(where) : 'the nodes that its node affinity selects'
        }. The pod stays Pending until a node there is schedulable${
          volume.pinnedToNodes ? '' : ', or an autoscaler adds one'
        }.`,
      };
    }
    default: {
      const { by, topologyKey } = obstacle.rule;
      return by === 'podAntiAffinity'
        ? {
            reason: 'AntiAffinity',
            object,
            sentence: `${name} must be separate from the other replicas (${by} by ${topologyKey}), and no such node is schedulable. ${pending}`,
          }
        : {
            reason: 'NoNode',
            object,
            sentence: `${name} must run where there are the fewest replicas (${by} by ${topologyKey}), and no node there is schedulable. ${pending}`,
          };
    }
  }
}

/** The nodes of the other replicas. */
function takenNodes(
  { slots }: AssessContext,
  ordinal: number,
  { pods, stopped }: Occupancy,
): string[] {
  const occupied = new Map(pods);
  for (const slot of stopped ? slots : []) {
    const node = !slot.pod?.deletionTimestamp && slot.pod?.nodeName;
    if (node && !pods.has(slot.ordinal) && !stopped?.has(slot.ordinal))
      occupied.set(slot.ordinal, node);
  }
  occupied.delete(ordinal);
  return [...occupied.values()];
}

/** @returns `undefined` if the replica's next pod cannot run on its present node. */
function placeAtHome(
  context: AssessContext,
  ordinal: number,
  taken: string[],
  { closed, returned, stopped }: Occupancy,
): Placement | undefined {
  const { set, slots } = context;
  const pod = slots.find(it => it.ordinal === ordinal)?.pod;
  if (pod?.nodeName && returned?.has(pod.nodeName))
    return { found: 'yes', node: pod.nodeName };
  const home = context.nodes.get(pod?.nodeName ?? '');
  if (!home || closed.has(home.name)) return undefined;
  const fit = fittingNodes(context, ordinal, taken, [home]);
  if (
    fit.found === 'unknown' &&
    set.placement?.unmodeled &&
    pod?.revision !== set.status.updateRevision
  )
    return { found: 'unknown', why: fit.why, node: home.name };
  // The present pod has met what is not modeled. A partition keeps its template, and returning replicas even out a skew.
  const stays =
    fit.found !== 'no' ||
    (fit.obstacle.by !== 'taints' &&
      ordinal < set.startOrdinal + set.partition) ||
    (fit.obstacle.by === 'rule' &&
      fit.obstacle.rule.spread &&
      (stopped?.size ?? 0) > 1 &&
      taken.length < set.replicas - 1);
  return stays ? { found: 'yes', node: home.name } : undefined;
}

/**
 * A webhook gives Fargate's pods to a scheduler of their own, so the present
 * nodes prove nothing. A replica without a node goes by the others.
 */
function placeOnFargate(
  { slots, nodes }: AssessContext,
  ordinal: number,
): Placement | undefined {
  const placed = slots.filter(it => it.pod?.nodeName);
  const slot = placed.find(it => it.ordinal === ordinal) ?? placed.at(0);
  const node = nodes.get(slot?.pod?.nodeName ?? '');
  const type =
    node?.labels?.[COMPUTE_TYPE] ??
    node?.taints.find(it => it.key === COMPUTE_TYPE)?.value;
  return node && type === 'fargate'
    ? {
        found: 'unknown',
        why: 'Fargate starts a new node for each pod',
        node: node.name,
      }
    : undefined;
}

/** Picks a node for a replica's next pod: its present node, or else one without another replica. */
export function findPlacement(
  context: AssessContext,
  ordinal: number,
  occupancy: Occupancy,
): Placement {
  const { set, inputs } = context;
  if (!hasData(context, 'nodes'))
    return { found: 'unknown', why: unknownReason(context, 'nodes') };
  const taken = takenNodes(context, ordinal, occupancy);
  const atHome =
    placeOnFargate(context, ordinal) ??
    placeAtHome(context, ordinal, taken, occupancy);
  if (atHome) return atHome;
  const fit = fittingNodes(
    context,
    ordinal,
    taken,
    inputs.nodes.filter(it => !occupancy.closed.has(it.name)),
  );
  if (fit.found === 'no')
    return {
      found: 'no',
      blocker: blockerOf(context, `${set.name}-${ordinal}`, fit.obstacle),
    };
  const { nodes, ...answer } = fit;
  return {
    ...answer,
    node: (nodes.find(it => !taken.includes(it.name)) ?? nodes[0]).name,
  };
}
