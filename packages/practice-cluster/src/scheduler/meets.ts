import { KubeObject } from '../types';
import { selects } from './selects';

/**
 * Whether a term of `holder`'s pod affinity selects `target`, and the node is
 * in the same domain of the term's topology as the one of the two that is
 * `placed`.
 */
export function meets(
  term: any,
  holder: KubeObject,
  target: KubeObject,
  placed: KubeObject,
  node: KubeObject,
  nodes: readonly KubeObject[],
): boolean {
  const home = nodes.find(
    ({ metadata }) => metadata.name === placed.spec.nodeName,
  );
  const domain = home?.metadata.labels?.[term.topologyKey];
  return (
    domain !== undefined &&
    domain === node.metadata.labels?.[term.topologyKey] &&
    selects(term, holder, target)
  );
}
