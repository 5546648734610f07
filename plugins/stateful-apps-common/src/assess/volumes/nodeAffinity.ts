import { NodeFacts, PersistentVolumeFacts } from '../../model';
import { AssessContext } from '../context';

/**
 * Whether a volume's node affinity names this node. Drivers use either the node
 * name or the hostname.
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
 * The nodes in a volume's node affinity, with hostnames resolved to node names
 * if possible. `undefined` if it names none.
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
