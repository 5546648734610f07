import { Scenario } from '../../../packages/practice-cluster/src/scenarios';

/**
 * A scenario's disruptions of the shared nodes and storage, with their times;
 * empty if it has none.
 */
export function disturbancesOf({ name, given, steps }: Scenario): string {
  // A scenario with setup steps cannot share its node with those that have
  // none.
  const deeds = given ? ['given;'] : [];
  const nodes = new Set(steps.flatMap(step => ('of' in step ? step.of : [])));
  // One that affects two nodes cannot share them: other apps would lose two
  // servers too.
  if (nodes.size > 1) deeds.push(`${name};`);
  let at = 0;
  for (const step of steps) {
    if (step.do === 'watch') at += step.seconds;
    if (step.do === 'node') deeds.push(`${at} ${step.verb};`);
    if (['drain', 'drain-all', 'storage'].includes(step.do)) {
      deeds.push(`${at} ${step.do};`);
    }
  }
  return deeds.join('');
}

/**
 * Groups scenarios with the same disruptions, so that they can share a node.
 */
export function groupScenarios(scenarios: readonly Scenario[]): Scenario[][] {
  const groups = new Map<string, Scenario[]>();
  const sorted = [...scenarios].sort(
    (one, other) => disturbancesOf(other).length - disturbancesOf(one).length,
  );
  for (const scenario of sorted) {
    const own = disturbancesOf(scenario);
    const key = [...groups.keys()].find(each => each.startsWith(own)) ?? own;
    groups.set(key, [...(groups.get(key) ?? []), scenario]);
  }
  return [...groups.values()];
}
