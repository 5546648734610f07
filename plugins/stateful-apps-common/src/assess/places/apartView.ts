import { ApartView } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { listFirst } from '../../lib/format';
import { Separation, separationOf } from '../placement';
import { sharedNodes } from './sharedNodes';

/** As many nodes as fit into a sentence. */
const NODES = 2;

function whyByChance(rule: Separation | undefined): string {
  if (!rule) return 'nothing keeps them apart';
  return rule.required
    ? `they may where there are fewer places than pods (${rule.by} by ${rule.topologyKey})`
    : 'they may where there is no other';
}

/**
 * Whether one node may take several pods with it.
 *
 * @returns `undefined` for a single pod, and where it is not known what keeps
 * them apart.
 * @internal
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
      sentence: `Lost together with one node: ${nodes.join('; ')}.`,
    };
  }
  if (rule?.holds === 'yes') {
    return { verdict: 'kept', sentence: 'No two pods may share a node.' };
  }
  return {
    verdict: 'by-chance',
    sentence: `No two pods share a node now, but ${whyByChance(rule)}.`,
  };
}
