import { ANNOTATION_ENTITY, ANNOTATION_OWNER } from '../annotations';
import { asName, asRecord } from '../lib/json';
import { checkEntityRef } from './input/checkNames';

/**
 * Beginning of `backstage.io/managed-by-origin-location` of components that
 * stand on a StatefulSet; `cluster/namespace/name` of the app follows.
 *
 * @public
 */
export const ORIGIN_PREFIX = 'stateful-apps:';

/** To whom an object belongs that was created here, as it says itself. @public */
export interface Ownership {
  /** `kind:namespace/name` in lower case. */
  entityRef: string;
  /** Owner of the component that the app described; left out where a repository describes it. */
  owner?: string;
}

function readRef(value: unknown): string | undefined {
  const ref = asName(value, 400)?.toLowerCase();
  return ref === undefined || checkEntityRef(ref) ? undefined : ref;
}

/**
 * Reads to whom an object belongs.
 *
 * @param object - as the API server gave it.
 * @returns `undefined` where it names no entity.
 * @public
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
 * To whom an app belongs whose StatefulSet is gone: to whom all that is left of
 * it belongs. One object that says otherwise, or nothing, leaves it to nobody,
 * as whoever may write one object could else claim the others.
 *
 * @param objects - as the API server gave them.
 * @public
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
