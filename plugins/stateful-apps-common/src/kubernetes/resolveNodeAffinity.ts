import { matchesLabels } from '../lib/labels';
import { NodeFacts, PersistentVolumeFacts } from '../model';

/**
 * Resolves a volume's node affinity against the labels of all nodes. Storage
 * drivers pin local volumes by keys of their own, such as `openebs.io/nodeid`.
 *
 * @returns the volume with `pinnedToNodes`, or unchanged if no node matches.
 *
 * @deprecated Internal to the plugins, and may be removed in a later release.
 * @public
 */
export function resolveNodeAffinity(
  volume: PersistentVolumeFacts,
  nodes: Iterable<NodeFacts>,
): PersistentVolumeFacts {
  const { nodeSelectorTerms: terms, ...resolved } = volume;
  if (!terms) return volume;
  const usesName = terms.flat().some(({ key }) => key === 'metadata.name');
  const names: string[] = [];
  for (const { name, labels = {} } of nodes) {
    const all = usesName ? { ...labels, 'metadata.name': name } : labels;
    if (terms.some(term => matchesLabels({ matchExpressions: term }, all))) {
      names.push(name);
    }
  }
  if (names.length === 0) return volume;
  return { ...resolved, pinnedToNodes: names.sort() };
}
