import {
  ANNOTATION_ENTITY,
  ANNOTATION_OWNER,
  asName,
  asRecord,
  checkEntityRef,
} from '../common';

/** The owner recorded in the annotations of an object that this plugin created. */
export interface Ownership {
  /** `kind:namespace/name` in lower case. */
  entityRef: string;
  /** The component's owner. Absent if a repository describes the component. */
  owner?: string;
}

function readRef(value: unknown): string | undefined {
  const ref = asName(value, 400)?.toLowerCase();
  return ref === undefined || checkEntityRef(ref) ? undefined : ref;
}

/**
 * Reads an object's ownership annotations.
 *
 * @param object - from the API server.
 * @returns `undefined` if it names no entity.
 */
export function readOwnership(object: unknown): Ownership | undefined {
  const metadata = asRecord(asRecord(object)?.metadata);
  const annotations = asRecord(metadata?.annotations) ?? {};
  const entityRef = readRef(annotations[ANNOTATION_ENTITY]);
  if (entityRef === undefined) return undefined;
  const owner = readRef(annotations[ANNOTATION_OWNER]);
  return { entityRef, ...(owner !== undefined && { owner }) };
}

/**
 * The owner of an app whose StatefulSet is gone. All remaining objects must
 * agree, or anyone who can write one object could take over the others.
 *
 * @param objects - from the API server.
 */
export function commonOwnership(
  objects: readonly unknown[],
): Ownership | undefined {
  const [first, ...others] = objects.map(readOwnership);
  const agree = others.every(
    each =>
      each?.entityRef === first?.entityRef && each?.owner === first?.owner,
  );
  return agree ? first : undefined;
}
