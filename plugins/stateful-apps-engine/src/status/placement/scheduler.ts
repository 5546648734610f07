import {
  canMount,
  hasNodeAffinity,
  listNames,
  matchesNode,
  meetsRequirement,
  memoize,
  NodeFacts,
  PersistentVolumeFacts,
  projectTolerations,
  SeparationFacts,
  TolerationFacts,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { hasData, unknownReason } from '../contextQueries';
import { identityVolumes } from '../volumes/dataLocation';
import { admits, placeOf, tolerates } from './placement';

/** What excludes the last nodes. */
export type Obstacle =
  | { by: 'taints' | 'selector' }
  | { by: 'volume'; volume: PersistentVolumeFacts }
  | { by: 'rule'; rule: Rule };

/** With `unknown`, the nodes pass every modeled constraint, but `why` may exclude them. */
export type Fit =
  | { found: 'yes'; nodes: NodeFacts[] }
  | { found: 'unknown'; nodes: NodeFacts[]; why: string }
  | { found: 'no'; obstacle: Obstacle };

type Rule = SeparationFacts['rules'][number];

const CORDON = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/** The template's tolerations, and those that admission gave the pod that a rollout updates first. */
export const tolerationsOf = memoize(
  ({ set, slots }: AssessContext): TolerationFacts[] => [
    // The scheduler ignores the time limit of a toleration.
    ...projectTolerations(
      set.scheduling?.tolerations?.map(it => ({
        ...it,
        tolerationSeconds: undefined,
      })),
    ),
    ...(slots.findLast(it => it.pod)?.pod?.tolerations ?? []),
  ],
);

/** The PersistentVolumes of a replica's bound PVCs. `undefined` stands for one that cannot be read. */
export function boundVolumes(
  context: AssessContext,
  slot: IdentitySlot,
): Array<PersistentVolumeFacts | undefined> {
  return identityVolumes(context, slot)
    .volumes.flatMap(
      it => context.claims.get(it.claimName ?? '')?.volumeName ?? [],
    )
    .map(name => context.persistentVolumes.get(name));
}

/** The Ready nodes that can mount all volumes of a replica, cordoned or not. `undefined` if no volume limits the nodes. */
export function nodesOfVolumes(
  context: AssessContext,
  slot: IdentitySlot,
): NodeFacts[] | undefined {
  const volumes = boundVolumes(context, slot).flatMap(it =>
    it && hasNodeAffinity(it) ? it : [],
  );
  return volumes.length > 0
    ? context.inputs.nodes.filter(
        node =>
          node.ready === 'True' && volumes.every(it => canMount(it, node)),
      )
    : undefined;
}

/** Which nodes a rule allows, given the nodes of the other replicas. */
function allowedBy(
  context: AssessContext,
  rule: Rule,
  taken: readonly string[],
): (node: NodeFacts) => boolean {
  const { set, inputs, nodes } = context;
  const { by, topologyKey, selector, spread } = rule;
  const siblings = (inputs.siblings ?? [])
    .flatMap(it => it.ready)
    .filter(({ labels }) =>
      selector?.every(it => meetsRequirement(it, labels[it.key])),
    );
  const occupied = [...taken, ...siblings.map(it => it.nodeName)].flatMap(
    name => nodes.get(name ?? '') ?? [],
  );
  const domainOf = (node: NodeFacts) => placeOf(node, topologyKey);
  if (by === 'podAntiAffinity') {
    const used = new Set(occupied.flatMap(it => domainOf(it) ?? []));
    return node => !used.has(domainOf(node)!);
  }
  const {
    maxSkew = 1,
    minDomains = 1,
    honorsAffinity = true,
    honorsTaints,
  } = spread ?? {};
  const keys = [
    rule,
    ...(set.separation?.rules.filter(it => it.spread) ?? []),
  ].map(it => it.topologyKey);
  const isCounted = (node: NodeFacts) =>
    keys.every(key => placeOf(node, key) !== undefined) &&
    (!honorsAffinity || matchesNode(set.placement?.nodeTerms, node)) &&
    (!honorsTaints || isOpen(context, node));
  const counts = new Map(
    inputs.nodes.filter(isCounted).map(it => [domainOf(it), 0]),
  );
  for (const domain of occupied.filter(isCounted).map(domainOf))
    counts.set(domain, (counts.get(domain) ?? 0) + 1);
  const fewest = counts.size < minDomains ? 0 : Math.min(...counts.values());
  return node =>
    (counts.get(domainOf(node)) ?? Infinity) + 1 - fewest <= maxSkew;
}

function isOpen(context: AssessContext, node: NodeFacts): boolean {
  const tolerations = tolerationsOf(context);
  const ignoresCordon =
    node.unschedulable && tolerations.some(it => tolerates(it, CORDON));
  return admits(
    ignoresCordon ? { ...node, unschedulable: false } : node,
    tolerations,
  );
}

/**
 * The nodes that can run a replica's next pod, by the scheduler's filters. It
 * ignores free CPU and memory, and the anti-affinity of other workloads.
 *
 * @param taken - the node of each other replica.
 */
export function fittingNodes(
  context: AssessContext,
  ordinal: number,
  taken: readonly string[],
  candidates: readonly NodeFacts[] = context.inputs.nodes,
): Fit {
  const { name, placement, separation, matchLabels } = context.set;
  const volumes = boundVolumes(context, {
    ordinal,
    name: `${name}-${ordinal}`,
    role: 'replica',
  });
  // A wider selector than the StatefulSet's can count the pods of a Deployment, which are not watched.
  const wide = (separation?.rules ?? []).filter(
    ({ spread, selector = [] }) =>
      spread &&
      Object.keys(matchLabels).some(key =>
        selector.every(it => it.key !== key),
      ),
  );
  type Filter = [Obstacle, (node: NodeFacts) => boolean];
  const filters: Filter[] = [
    [{ by: 'taints' }, node => isOpen(context, node)],
    ...volumes.flatMap((volume): Filter[] =>
      volume
        ? [[{ by: 'volume', volume }, node => canMount(volume, node)]]
        : [],
    ),
    [{ by: 'selector' }, node => matchesNode(placement?.nodeTerms, node)],
    ...(separation?.rules ?? [])
      .filter(
        it =>
          (it.required || it.spread) && !it.isUnmodeled && !wide.includes(it),
      )
      .map((rule): Filter => [
        { by: 'rule', rule },
        allowedBy(context, rule, taken),
      ]),
  ];
  let nodes = [...candidates];
  for (const [obstacle, fits] of filters) {
    nodes = nodes.filter(fits);
    if (nodes.length === 0) return { found: 'no', obstacle };
  }
  const why =
    (placement?.unmodeled &&
      `this check does not cover its ${listNames(placement.unmodeled)}`) ||
    (wide.length > 0 &&
      'its spread constraint may count pods of other workloads') ||
    (volumes.includes(undefined) &&
      !hasData(context, 'persistentvolumes') &&
      unknownReason(context, 'persistentvolumes')) ||
    (!separation &&
      nodes.every(it => taken.includes(it.name)) &&
      'the anti-affinity and spread rules are unknown');
  return why ? { found: 'unknown', nodes, why } : { found: 'yes', nodes };
}
