import { AssessContext } from '../assess/context/AssessContext';
import { IdentitySlot } from '../assess/context/IdentitySlot';
import { placeOf } from '../assess/places/placeOf';
import { ForecastBlocker, NodeFacts, SeparationFacts } from '../model';
import { UnschedulableReason } from './places/Place';

type Rule = SeparationFacts['rules'][number];

/** Whether a rule lets a pod be on a node beside its siblings. */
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
  // Places whose nodes take no pods count too, and nodes without the label do not.
  const places = [...known.values()].flatMap(node => placeAt(node) ?? []);
  const fewest = Math.min(...places.map(countAt));
  return node => {
    const place = placeAt(node);
    return place !== undefined && countAt(place) === fewest;
  };
}

/** Why a pod waits that finds no node by a rule. */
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
        sentence: `${name} may not share a place with its siblings (${by} by ${topologyKey}), and no free one takes pods: its pod waits for one.`,
      }
    : {
        reason: 'NoNode',
        object,
        sentence: `${name} may only be where the fewest of its siblings are (${by} by ${topologyKey}), and no node there takes pods: its pod waits for one.`,
      };
}

/**
 * The nodes that an identity may use beside its siblings, by the rules that its
 * pod rather waits than breaks.
 *
 * @param siblings - the node of each of them.
 * @internal
 */
export function applySeparationRules(
  { set, nodes: known }: AssessContext,
  { name }: IdentitySlot,
  nodes: readonly NodeFacts[],
  siblings: readonly string[],
): readonly NodeFacts[] | UnschedulableReason {
  if (!set.separation) {
    // Where none of them is, none keeps it away.
    const free = nodes.filter(node => !siblings.includes(node.name));
    return free.length > 0
      ? free
      : { found: 'unknown', why: 'what keeps the pods apart is not known' };
  }
  let able = nodes;
  for (const rule of set.separation.rules) {
    const { required, topologyKey } = rule;
    if (!required) continue;
    if (able.every(node => placeOf(node, topologyKey) === undefined)) {
      return {
        found: 'unknown',
        why: `pods are kept apart by the nodes’ label ${topologyKey}, which is not read`,
      };
    }
    able = able.filter(allowedBy(rule, known, siblings));
    if (able.length > 0) continue;
    return { found: 'no', blocker: blockerOf(set.name, name, rule) };
  }
  return able;
}
