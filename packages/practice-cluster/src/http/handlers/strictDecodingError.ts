import { apiErrors } from '../../machinery/apiErrors';
import { ResourceDefinition } from '../../machinery/ResourceDefinition';

/** 400 for a whole object with fields that its kind does not have. */
export function strictDecodingError(
  { kind, version }: ResourceDefinition,
  why: string,
) {
  return apiErrors.badRequest(
    `${kind} in version "${version}" cannot be handled as a ${kind}: ${why}`,
  );
}
