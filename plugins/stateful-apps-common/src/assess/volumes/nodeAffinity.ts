import { NodeFacts, PersistentVolumeFacts } from '../../model';
import { AssessContext } from '../context';

/**
 * Whether the node affinity of a volume names this node. Some drivers call nodes
 * by their names, others by their host names.
 *
 * @internal
 */
export function isPinnedTo(
  { pinnedToNodes = [] }: PersistentVolumeFacts,
  { name, hostname }: NodeFacts,
): boolean {
  return pinnedToNodes.some(pin => pin === name || pin === hostname);
}

/**
 * The names of the nodes that the node affinity of a volume names, as far as
 * they are known: some drivers call nodes by their host names. Undefined where
 * it names none.
 *
 * @internal
 */
export function pinnedNodes(
  { inputs, nodes }: AssessContext,
  { pinnedToNodes }: PersistentVolumeFacts,
): string[] | undefined {
  return pinnedToNodes?.map(pin => {
    if (nodes.has(pin)) return pin;
    const node = inputs.nodes.find(({ hostname }) => hostname === pin);
    return node?.name ?? pin;
  });
}
