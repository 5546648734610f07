import { splitList } from './text';

/**
 * The clusters that any `statefulApps` setting names. Disabled and invalid
 * sections count too, so this reads the raw value and never throws.
 */
export function configuredClusters(settings: unknown): Set<string> {
  return new Set(namesIn(settings, '').map(name => name.trim()));
}

function namesIn(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap(it => namesIn(it, path));
  if (typeof value !== 'object' || value === null) {
    const text = String(value);
    if (path.endsWith('.clusters')) return [text, ...splitList(text)];
    return path.endsWith('.clusters.name') ? [text] : [];
  }
  if (path === '.ownership.namespaces') {
    return Object.keys(value).flatMap(key => /^(.+)\//.exec(key)?.[1] ?? []);
  }
  return Object.entries(value).flatMap(([key, it]) =>
    namesIn(it, `${path}.${key}`),
  );
}
