import { IdentitySlot } from '../context/IdentitySlot';

/** The nodes that several pods of the set are on now, each with their names. @internal */
export function sharedNodes(
  slots: readonly IdentitySlot[],
): Array<[node: string, pods: string[]]> {
  const byNode = new Map<string, string[]>();
  for (const { pod, name } of slots) {
    const node = pod?.nodeName;
    if (node) byNode.set(node, [...(byNode.get(node) ?? []), name]);
  }
  return [...byNode].filter(([, pods]) => pods.length > 1);
}
