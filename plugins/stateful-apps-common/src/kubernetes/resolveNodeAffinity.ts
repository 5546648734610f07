import { NodeFacts, PersistentVolumeFacts } from '../model';
import { matchesNode } from './nodeTerms';

const NODE_KEY = /(?:node|host|machine|instance|server)[-_]?(?:name|u?u?id)?$/i;

/**
 * Resolves a volume's node affinity against the labels of all nodes. Storage
 * drivers pin local volumes by keys of their own, such as `openebs.io/nodeid`.
 *
 * @returns the volume with `pinnedToNodes`, or unchanged if no node matches, or one may match by chance.
 */
export function resolveNodeAffinity(
  volume: PersistentVolumeFacts,
  nodes: Iterable<NodeFacts>,
): PersistentVolumeFacts {
  const { nodeSelectorTerms: terms, ...resolved } = volume;
  if (!terms) return volume;
  const matching = [...nodes].filter(it => matchesNode(terms, it));
  if (matching.length === 0) return volume;
  const [{ name, hostname }] = matching;
  // A network disk can have a rack or a pool that has only one node at the moment.
  const isLocal =
    ['local', 'hostPath'].includes(volume.source) ||
    terms
      .flat()
      .some(
        ({ key, values }) =>
          NODE_KEY.test(key) ||
          values.some(it => it === name || it === hostname),
      );
  return isLocal || matching.length > 1
    ? { ...resolved, pinnedToNodes: matching.map(it => it.name).sort() }
    : volume;
}
