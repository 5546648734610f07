import { matchesSelector } from '../machinery/matchesSelector';
import { KubeObject } from '../types';
import { NodeRefusal, SchedulingFacts } from './SchedulingFacts';

const REASON = "node(s) didn't match pod topology spread constraints";

/**
 * Why the pod's `DoNotSchedule` spread constraints exclude a node.
 *
 * @param facts - with only the nodes that are eligible for the pod.
 */
export function unevenSpread(
  facts: SchedulingFacts,
  node: KubeObject,
): NodeRefusal | undefined {
  const constraints: any[] = (
    facts.pod.spec.topologySpreadConstraints ?? []
  ).filter((it: any) => it.whenUnsatisfiable !== 'ScheduleAnyway');
  const hasPlaces = constraints.every(
    ({ topologyKey }) => node.metadata.labels?.[topologyKey] !== undefined,
  );
  if (!hasPlaces) {
    return {
      reasons: [`${REASON} (missing required label)`],
      resolvable: false,
    };
  }
  return constraints.every(constraint => keepsSkew(facts, constraint, node))
    ? undefined
    : { reasons: [REASON], resolvable: true };
}

function keepsSkew(
  { pod, placed, nodes }: SchedulingFacts,
  constraint: any,
  node: KubeObject,
): boolean {
  const { topologyKey, labelSelector, matchLabelKeys = [] } = constraint;
  const isCounted = ({ metadata }: KubeObject) =>
    metadata.namespace === pod.metadata.namespace &&
    !metadata.deletionTimestamp &&
    matchesSelector(labelSelector, metadata.labels) &&
    matchLabelKeys.every(
      (key: string) => metadata.labels?.[key] === pod.metadata.labels?.[key],
    );
  const counts = new Map<string, number>();
  for (const { metadata } of nodes) {
    const place = metadata.labels?.[topologyKey];
    if (place === undefined) continue;
    const here = placed.filter(
      other => other.spec.nodeName === metadata.name && isCounted(other),
    );
    counts.set(place, (counts.get(place) ?? 0) + here.length);
  }
  const isMissing = counts.size < (constraint.minDomains ?? 1);
  const fewest = isMissing ? 0 : Math.min(...counts.values());
  const present = counts.get(node.metadata.labels![topologyKey]) ?? 0;
  const next = present + (isCounted(pod) ? 1 : 0);
  return next - fewest <= constraint.maxSkew;
}
