import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common/internal';

/** Unique, because neither a namespace nor a name can contain `/`. */
export function objectKey(namespace: string | undefined, name: string): string {
  // As a `Map` key, a joined string takes less memory than a concatenated one.
  return [namespace ?? '', name].join('/');
}

/** The names of a StatefulSet's PVCs, without the ordinal. */
export function claimPrefixesOf({
  namespace,
  name,
  claimTemplates,
}: Pick<StatefulSetFacts, 'namespace' | 'name' | 'claimTemplates'>): string[] {
  return claimTemplates.map(template =>
    objectKey(namespace, `${template.name}-${name}`),
  );
}

const DECIMAL = /^[1-9]\d{0,30}$/;

/**
 * Compares resource versions, which increase with each change. Returns
 * `undefined` if one is not a decimal number.
 */
export function compareResourceVersions(
  a: string,
  b: string,
): number | undefined {
  if (a === b) return 0;
  if (!DECIMAL.test(a) || !DECIMAL.test(b)) return undefined;
  if (a.length !== b.length) return a.length - b.length;
  return a < b ? -1 : 1;
}
