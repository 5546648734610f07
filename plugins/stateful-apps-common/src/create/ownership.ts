import { ANNOTATION_ENTITY, ANNOTATION_OWNER } from '../annotations';
import { asName } from '../raw/asName';
import { asRecord } from '../raw/asRecord';
import { checkEntityRef } from './checks/checkEntityRef';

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
