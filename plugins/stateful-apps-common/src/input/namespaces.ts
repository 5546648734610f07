import { splitList } from './text';

const NAMESPACE = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;

/** Normalizes a `namespaces` setting: a list, or one string with separators. */
export function parseNamespaceList(value: unknown): string[] {
  const items = [value]
    .flat()
    .filter(item => typeof item === 'string' || typeof item === 'number')
    .flatMap(item => splitList(String(item).toLowerCase()));
  return [...new Set(items)];
}

/** Classifies an entry of a `namespaces` setting. In a pattern, `*` matches any text. */
export function namespaceEntryType(
  entry: string,
): 'name' | 'pattern' | 'invalid' {
  if (!NAMESPACE.test(entry.replace(/\*/g, 'x'))) return 'invalid';
  return entry.includes('*') ? 'pattern' : 'name';
}

/**
 * Whether a list of names and patterns such as `team-*` includes a namespace.
 * A pattern never matches a `kube-` namespace; only its exact name does.
 */
export function matchesNamespace(
  entries: readonly string[],
  namespace: string,
): boolean {
  if (!NAMESPACE.test(namespace)) return false;
  return entries.some(entry =>
    entry.includes('*')
      ? !namespace.startsWith('kube-') && matchesPattern(entry, namespace)
      : entry === namespace,
  );
}

export function matchesPattern(pattern: string, text: string): boolean {
  const [prefix, ...middle] = pattern.split('*');
  const suffix = middle.pop() ?? '';
  if (!text.startsWith(prefix)) return false;
  let position = prefix.length;
  for (const part of middle) {
    const index = text.indexOf(part, position);
    if (index < 0) return false;
    position = index + part.length;
  }
  return text.slice(position).endsWith(suffix);
}

/** Reads a list that allows writes. Throws unless every entry is a name or a pattern. */
export function requireNamespaceList(value: unknown, at: string): string[] {
  if ([value].flat().some(it => !['string', 'number'].includes(typeof it)))
    throw new Error(
      `${at} must be a list of namespaces, such as [shop, team-*]`,
    );
  const namespaces = parseNamespaceList(value);
  const invalid = namespaces.find(it => namespaceEntryType(it) === 'invalid');
  if (invalid === undefined) return namespaces;
  throw new Error(
    `${at}: '${invalid.slice(0, 63)}' is not a namespace name or a pattern such as team-*`,
  );
}
