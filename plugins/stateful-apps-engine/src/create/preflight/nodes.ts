import {
  AppOptions,
  NodeFacts,
  parseQuantity,
  PreflightFinding,
  shellCommand,
} from '../../common';
import { describeOversizedRequest } from '../../status/placement/oversizedRequest';
import { admits, placeOf } from '../../status/placement/placement';
import { PreflightFacts } from './PreflightFacts';

const check = 'nodes';

const NOUNS = new Map([
  ['kubernetes.io/hostname', 'nodes'],
  ['topology.kubernetes.io/zone', 'zones'],
  ['topology.kubernetes.io/region', 'regions'],
]);

function apartFindings(
  nodes: NodeFacts[],
  servers: number,
  antiAffinity: { type: 'required' | 'preferred'; topologyKey: string },
): PreflightFinding {
  const { type, topologyKey } = antiAffinity;
  const noun = NOUNS.get(topologyKey);
  if (!noun) {
    return {
      check,
      level: 'unknown',
      sentence: `Cannot check whether the node label ${topologyKey} has enough values, because the preflight does not read it.`,
      next: `Check for at least ${servers} values: \`${shellCommand`kubectl get nodes -L ${topologyKey}`}\`.`,
    };
  }
  const placeOfEach = nodes.map(node => placeOf(node, topologyKey));
  const without = placeOfEach.filter(place => place === undefined).length;
  if (without > 0) {
    // The scheduler applies the rule only to nodes that have the label.
    return {
      check,
      level: 'warning',
      sentence: `The label ${topologyKey} is missing on ${without} of ${nodes.length} schedulable nodes, so anti-affinity does not apply there.`,
      next: 'Label those nodes, or use the topology key `kubernetes.io/hostname`.',
    };
  }
  const places = new Set(placeOfEach);
  const count = `${servers} ${servers === 1 ? 'server' : 'servers'} and ${places.size} schedulable ${places.size === 1 ? noun.slice(0, -1) : noun}`;
  if (places.size >= servers) {
    return {
      check,
      level: 'pass',
      sentence: `The app has ${count}, so no servers need to share one.`,
    };
  }
  return type === 'required'
    ? {
        check,
        level: 'refusal',
        sentence: `The app has ${count}, and anti-affinity is required: ${servers - places.size} would stay Pending.`,
        next: `Use fewer servers, add ${noun}, or make the anti-affinity preferred.`,
      }
    : {
        check,
        level: 'warning',
        sentence: `The app has ${count}, so some servers share one and would fail together.`,
        next: `Add ${noun}, or use fewer servers.`,
      };
}

/** The labels of nodes whose pool may grow for a Pending pod. */
const AUTOSCALED =
  /^(karpenter\.sh\/|cluster-autoscaler\.|eks\.amazonaws\.com\/(nodegroup|compute-type)$|cloud\.google\.com\/gke-nodepool$|kubernetes\.azure\.com\/agentpool$|doks\.digitalocean\.com\/node-pool$|hcloud\/node-group$)/;

export function nodesFindings(facts: PreflightFacts): PreflightFinding[] {
  const label =
    facts.nodes.known &&
    facts.nodes.items
      .flatMap(it => Object.keys(it.labels ?? {}))
      .find(it => AUTOSCALED.test(it));
  return presentNodesFindings(facts).map(it =>
    label && it.level === 'refusal'
      ? {
          ...it,
          level: 'warning',
          sentence: `${it.sentence} Nodes have the label ${label}, so an autoscaler may add more.`,
        }
      : it,
  );
}

function allowedNodes(
  { nodeSelector = {}, tolerations = [] }: AppOptions,
  nodes: NodeFacts[],
): NodeFacts[] {
  return nodes.filter(
    node =>
      Object.entries(nodeSelector).every(
        ([key, value]) => node.labels?.[key] === value,
      ) &&
      admits(
        node,
        tolerations.map(it => ({ operator: 'Equal', ...it })),
      ),
  );
}

/** Requests that no node can meet. An autoscaler may add a larger node, so these only warn. */
export function requestFindings({
  request: { ref, options },
  nodes,
}: PreflightFacts): PreflightFinding[] {
  const { requests, limits } = options.resources;
  return (['cpu', 'memory'] as const).flatMap(resource => {
    // Kubernetes takes the limit for a missing request.
    const wanted = parseQuantity(
      requests?.[resource] ?? limits?.[resource] ?? '0',
    );
    const excess =
      nodes.known &&
      describeOversizedRequest(
        resource,
        wanted ?? 0,
        ref.name,
        allowedNodes(options, nodes.items),
      );
    if (!excess) return [];
    return {
      check,
      level: 'warning',
      sentence: `The ${excess}. The pods stay Pending, unless an autoscaler adds a larger node.`,
      next:
        resource === 'cpu'
          ? 'Check the unit: `100m` is a tenth of a core.'
          : 'Check the unit, or request less memory.',
    };
  });
}

function presentNodesFindings({
  request: { options },
  nodes,
}: PreflightFacts): PreflightFinding[] {
  if (!nodes.known) {
    return [
      {
        check,
        level: 'unknown',
        sentence: `Cannot check whether there are enough nodes: ${nodes.message}`,
        next: 'Pods that cannot be scheduled stay Pending.',
      },
    ];
  }
  const selector = Object.entries(options.nodeSelector ?? {});
  const able = allowedNodes(options, nodes.items);
  // An autoscaler can keep a dedicated pool empty until a pod asks for it.
  if (able.length === 0 && selector.length > 0)
    return [
      {
        check,
        level: 'warning',
        sentence: `No schedulable node has ${selector.map(it => it.join('=')).join(' and ')}, so the pods stay Pending until one is added.`,
        next: 'Check nodeSelector and tolerations.',
      },
    ];
  if (options.kind === 'consul' && options.antiAffinity.type !== 'off') {
    const { type, topologyKey } = options.antiAffinity;
    return [apartFindings(able, options.servers, { type, topologyKey })];
  }
  if (able.length > 0) {
    return [
      {
        check,
        level: 'pass',
        sentence: `${
          able.length === 1 ? '1 node is' : `${able.length} nodes are`
        } schedulable, and replicas can share a node.`,
      },
    ];
  }
  return [
    {
      check,
      level: 'refusal',
      sentence: 'No node is schedulable, so all pods would stay Pending.',
      next: 'Check `kubectl get nodes` for nodes that are not ready, cordoned or tainted.',
    },
  ];
}
