import { StatefulSetFacts } from '@stateful-apps/backstage-plugin-common';

/** A key that no other namespace and name give: `/` is in neither. */
export function objectKey(namespace: string | undefined, name: string): string {
  return `${namespace ?? ''}/${name}`;
}

/** What stands before the ordinal in the names of the claims that a set's templates give. */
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
 * Compares resource versions, which grow with each change. Those that are not
 * decimal numbers cannot be compared: the answer is undefined.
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
