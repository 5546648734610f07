import { KubeObject } from '../types';
import { amount, podRequests } from './podRequests';
import { NodeRefusal } from './SchedulingFacts';

/** Whether a node has room for a pod beside those that are on it. */
export function insufficientResources(
  pod: KubeObject,
  node: KubeObject,
  placed: readonly KubeObject[],
): NodeRefusal | undefined {
  const { allocatable = {} } = node.status ?? {};
  const there = placed.filter(
    ({ spec }) => spec.nodeName === node.metadata.name,
  );
  const asked = podRequests(pod);
  const reasons: string[] = [];
  let resolvable = true;
  if (there.length + 1 > Number(allocatable.pods ?? Infinity)) {
    reasons.push('Too many pods');
  }
  for (const name of ['cpu', 'memory'] as const) {
    const whole = amount(allocatable[name]);
    const used = there.reduce((sum, one) => sum + podRequests(one)[name], 0);
    if (asked[name] === 0 || asked[name] <= whole - used) continue;
    reasons.push(`Insufficient ${name}`);
    // Preemption cannot help a request that exceeds an empty node.
    if (asked[name] > whole) resolvable = false;
  }
  return reasons.length > 0 ? { reasons, resolvable } : undefined;
}
