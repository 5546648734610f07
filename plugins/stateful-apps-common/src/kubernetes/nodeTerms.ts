import { asList, asName, asRecord } from '../lib/json';
import { NodeFacts, NodeRequirement, PersistentVolumeFacts } from '../model';

/** Projects a node selector term, or a label selector. Empty values are kept: AKS gives a disk without a zone the zone `""`. */
export function projectTerm(term: unknown): NodeRequirement[] {
  const { matchLabels, matchExpressions, matchFields } = asRecord(term) ?? {};
  const equalities = Object.entries(asRecord(matchLabels) ?? {}).map(
    ([key, value]) => ({ key, operator: 'In', values: [value] }),
  );
  return [equalities, matchExpressions, matchFields]
    .flatMap(it => asList(it, 64))
    .map(item => {
      const { key, operator, values } = asRecord(item) ?? {};
      return {
        key: asName(key, 317) ?? '',
        operator: asName(operator, 16) ?? '',
        values: asList(values, 1000).map(it => asName(it, 253) ?? ''),
      };
    });
}

/** Whether a label's value, or its absence, meets a requirement. */
export function meetsRequirement(
  { operator, values }: NodeRequirement,
  value: string | undefined,
): boolean {
  if (typeof value !== 'string')
    return operator === 'NotIn' || operator === 'DoesNotExist';
  switch (operator) {
    case 'In':
      return values.includes(value);
    case 'NotIn':
      return !values.includes(value);
    case 'Gt':
      return /^\d+$/.test(value) && Number(value) > Number(values[0]);
    case 'Lt':
      return /^\d+$/.test(value) && Number(value) < Number(values[0]);
    default:
      return operator === 'Exists';
  }
}

/** Whether a node matches one of the terms, if there are any. As in Kubernetes, an empty term matches nothing. */
export function matchesNode(
  terms: readonly NodeRequirement[][] | undefined,
  { name, labels }: NodeFacts,
): boolean {
  return (
    terms?.some(
      term =>
        term.length > 0 &&
        term.every(it =>
          meetsRequirement(
            it,
            it.key === 'metadata.name' ? name : labels?.[it.key],
          ),
        ),
    ) ?? true
  );
}

/** Whether a volume limits the nodes that can mount it. */
export function hasNodeAffinity(volume: PersistentVolumeFacts): boolean {
  return Boolean(
    volume.nodeAffinity ?? volume.pinnedToNodes ?? volume.pinnedToZones,
  );
}

/** Whether a volume's node affinity allows a node. */
export function canMount(
  { nodeAffinity, pinnedToNodes, pinnedToZones }: PersistentVolumeFacts,
  node: NodeFacts,
): boolean {
  if (nodeAffinity) return matchesNode(nodeAffinity, node);
  return (
    (pinnedToNodes?.some(it => it === node.name || it === node.hostname) ??
      true) &&
    (pinnedToZones?.includes(node.zone ?? '') ?? true)
  );
}
