import {
  ApartView,
  listFirst,
  NodeFacts,
  SeparationFacts,
  TolerationFacts,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';

/**
 * A node's value for a topology key.
 *
 * @returns `undefined` if the node has none, and for keys other than hostname,
 * zone and region, which are not stored.
 */
export function placeOf(
  node: Pick<NodeFacts, 'name' | 'hostname' | 'zone' | 'region' | 'labels'>,
  topologyKey: string,
): string | undefined {
  switch (topologyKey) {
    case 'kubernetes.io/hostname':
      return node.hostname ?? node.name;
    case 'topology.kubernetes.io/zone':
      return node.zone;
    case 'topology.kubernetes.io/region':
      return node.region;
    default:
      return node.labels?.[topologyKey];
  }
}

const KEEPS_OUT = new Set(['NoSchedule', 'NoExecute']);

/** Whether pods that tolerate nothing can be scheduled on a node. */
export function takesPods(node: NodeFacts): boolean {
  return (
    node.ready === 'True' &&
    !node.unschedulable &&
    !node.taints.some(({ effect }) => KEEPS_OUT.has(effect))
  );
}

/** The nodes that run several of the StatefulSet's pods, with the pod names. */
export function sharedNodes(
  slots: readonly IdentitySlot[],
): Array<[node: string, pods: string[]]> {
  const byNode = new Map<string, string[]>();
  for (const { pod, name } of slots) {
    const node = pod?.nodeName;
    if (node) byNode.set(node, [...(byNode.get(node) ?? []), name]);
  }
  return [...byNode].filter(([, pods]) => pods.length > 1);
}

type Rule = SeparationFacts['rules'][number];

/** A rule that keeps the StatefulSet's pods on different nodes. */
interface Separation extends Rule {
  /** Whether the rule currently separates every pod. */
  holds: 'yes' | 'no' | 'unknown';
}

/** Topology keys whose domains share no nodes. */
const DOMAINS = new Set([
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
]);

/**
 * A spread constraint allows several pods per domain if there are fewer domains
 * than pods.
 */
function holds(
  { nodes, slots }: AssessContext,
  { by, required, topologyKey }: Rule,
): Separation['holds'] {
  if (!required) return 'no';
  if (by === 'podAntiAffinity') return 'yes';
  const domains = slots.flatMap(({ pod }) => {
    const name = pod?.nodeName;
    return name ? [placeOf(nodes.get(name) ?? { name }, topologyKey)] : [];
  });
  if (domains.includes(undefined)) return 'unknown';
  return new Set(domains).size === domains.length ? 'yes' : 'no';
}

/**
 * The strictest rule that keeps the pods on different nodes.
 *
 * @returns `undefined` if there is none.
 */
export function separationOf(context: AssessContext): Separation | undefined {
  const rules = (context.set.separation?.rules ?? [])
    .filter(({ topologyKey }) => DOMAINS.has(topologyKey))
    .map(rule => ({ ...rule, holds: holds(context, rule) }));
  return (
    rules.find(rule => rule.holds === 'yes') ??
    rules.find(rule => rule.required) ??
    rules.at(0)
  );
}

/** Limit on the nodes in one sentence. */
const NODES = 2;

function whyByChance(rule: Separation | undefined): string {
  if (!rule) return 'no scheduling rule keeps them apart';
  return rule.required
    ? `they can if there are fewer topology domains than pods (${rule.by} by ${rule.topologyKey})`
    : 'they can if no other node fits';
}

/**
 * Whether one node failure can stop several pods.
 *
 * @returns `undefined` for a single pod, or if the scheduling rules are
 * unknown.
 */
export function apartView(context: AssessContext): ApartView | undefined {
  const { set, slots } = context;
  if (set.replicas < 2 || !set.separation) return undefined;
  const rule = separationOf(context);
  const shared = sharedNodes(slots);
  if (shared.length > 0) {
    const nodes = shared
      .slice(0, NODES)
      .map(([node, pods]) => `${listFirst(pods)} on ${node}`);
    const others = shared.length - NODES;
    const more = others === 1 ? 'one more node' : `${others} more nodes`;
    if (others > 0) nodes.push(`and likewise on ${more}`);
    return {
      verdict: 'shared',
      sentence: `Pods that share a node fail together: ${nodes.join('; ')}.`,
    };
  }
  if (rule?.holds === 'yes') {
    return { verdict: 'kept', sentence: 'No two pods can share a node.' };
  }
  return {
    verdict: 'by-chance',
    sentence: `No two pods share a node now, but ${whyByChance(rule)}.`,
  };
}

/** Whether a toleration matches a taint. */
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

/** Whether a pod with these tolerations can be scheduled on a node. */
export function admits(
  node: NodeFacts,
  tolerations: readonly TolerationFacts[] = [],
): boolean {
  if (node.taints.length === 0) return takesPods(node);
  return takesPods({
    ...node,
    taints: node.taints.filter(
      taint => !tolerations.some(it => tolerates(it, taint)),
    ),
  });
}
