export const isPattern = entry => entry.includes('*');

/** As in the backend, a pattern never matches a `kube-` namespace. */
export const matchesNamespace = (entries, name) =>
  entries.some(entry =>
    isPattern(entry)
      ? !name.startsWith('kube-') &&
        new RegExp(`^${entry.replace(/\*+/g, '.*')}$`).test(name)
      : entry === name,
  );

/** The names in a list, and those of `existing` that its patterns match. */
export const expandNamespaces = (entries, existing) =>
  [
    ...new Set([
      ...entries.filter(it => !isPattern(it)),
      ...existing.filter(it => matchesNamespace(entries, it)),
    ]),
  ].sort();

/** Where apps are read and probed. Only `namespaces` also get the write roles. */
export const probedNamespaces = ({ namespaces, healthNamespaces = [] }) => [
  ...new Set([...namespaces, ...healthNamespaces]),
];

/** The namespaces in which a cluster's roles are bound. Only patterns require a request. */
export async function findNamespaces(kubectl, cluster) {
  const namespaces = probedNamespaces(cluster);
  if (!namespaces.some(isPattern)) return namespaces;
  const existing = ((await kubectl?.get(['namespaces'])) ?? [])
    // A terminating namespace refuses new objects.
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
  return expandNamespaces(namespaces, existing);
}
