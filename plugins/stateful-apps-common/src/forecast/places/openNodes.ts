import { AssessContext } from '../../assess/context/AssessContext';
import { takesPods } from '../../assess/places/takesPods';
import { NodeFacts } from '../../model';
import { tolerates } from './tolerates';

/**
 * The nodes that take pods of the set. The next one tolerates what the last one
 * does, which a roll-out replaces first.
 *
 * @internal
 */
export function schedulableNodes(
  { inputs, slots }: AssessContext,
  closed: ReadonlySet<string>,
): NodeFacts[] {
  const last = slots.findLast(({ pod }) => pod)?.pod;
  const tolerations = last?.tolerations ?? [];
  return inputs.nodes.filter(node => {
    const taints = node.taints.filter(
      taint => !tolerations.some(each => tolerates(each, taint)),
    );
    return !closed.has(node.name) && takesPods({ ...node, taints });
  });
}
