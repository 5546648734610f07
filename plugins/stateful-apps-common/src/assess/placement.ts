import { SeparationFacts } from '../model';
import { AssessContext } from './context/AssessContext';
import { placeOf } from './places/placeOf';

type Rule = SeparationFacts['rules'][number];

/** A rule that keeps the pods of a set on different nodes. @internal */
export interface Separation extends Rule {
  /** Whether it does so for each of them, as things are. */
  holds: 'yes' | 'no' | 'unknown';
}

/** Each of these domains has nodes of its own. */
const DOMAINS = new Set([
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
]);

/** A spread has several pods in one domain where there are fewer domains than pods. */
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
 * The rule that keeps the pods of a set on different nodes, the strictest that
 * there is.
 *
 * @returns `undefined` where there is none.
 * @internal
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
