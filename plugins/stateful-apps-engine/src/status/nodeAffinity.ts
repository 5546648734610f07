import { isNetworkDisk, PersistentVolumeFacts } from '../common';
import { AssessContext } from './context';

/**
 * The nodes in a volume's node affinity, with hostnames resolved to node names
 * if possible. `undefined` if it names none.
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

/** Whether a volume is on the disk of one named host, so that no other node can mount it. */
export function isPinnedToHost(volume: PersistentVolumeFacts): boolean {
  return volume.pinnedToNodes?.length === 1 && !isNetworkDisk(volume);
}
