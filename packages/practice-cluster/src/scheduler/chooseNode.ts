import { KubeObject } from '../types';
import { meets } from './meets';
import { SchedulingFacts } from './SchedulingFacts';

/** The weight of preferred anti-affinity, which outweighs any pod count. */
const PREFERENCE = 1_000_000;
const SIBLING = 1_000;

/**
 * The best of the nodes that fit: the one that least violates the pod's
 * preferred anti-affinity, then with the fewest pods of the same controller,
 * then with the fewest pods.
 */
export function chooseNode(
  facts: SchedulingFacts,
  nodes: readonly KubeObject[],
): KubeObject {
  const costs = new Map(nodes.map(node => [node, costOf(facts, node)]));
  return [...nodes].sort(
    (one, other) => (costs.get(one) ?? 0) - (costs.get(other) ?? 0),
  )[0];
}

function costOf(facts: SchedulingFacts, node: KubeObject): number {
  const owner = facts.pod.metadata.ownerReferences?.[0]?.uid;
  const pods = facts.placed.filter(
    ({ spec }) => spec.nodeName === node.metadata.name,
  );
  const siblings = pods.filter(
    pod => owner && pod.metadata.ownerReferences?.[0]?.uid === owner,
  );
  return (
    aversion(facts, node) * PREFERENCE + siblings.length * SIBLING + pods.length
  );
}

function aversion({ pod, placed, nodes }: SchedulingFacts, node: KubeObject) {
  const terms: any[] =
    pod.spec.affinity?.podAntiAffinity
      ?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return terms.reduce((sum, { weight, podAffinityTerm }) => {
    const met = placed.filter(other =>
      meets(podAffinityTerm, pod, other, other, node, nodes),
    );
    return sum + weight * met.length;
  }, 0);
}
