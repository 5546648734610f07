import { KubeObject } from '../types';
import { apiErrors } from './apiErrors';
import { decodeFields } from './decode/decodeFields';
import { DecodeReport } from './decode/DecodeReport';
import { ResourceDefinition } from './ResourceDefinition';
import { schema } from './schema/schema';

/**
 * Decodes untrusted JSON into an object of a resource. Throws 400 for the wrong
 * kind or a field of the wrong type.
 *
 * @param report - Collects unknown fields.
 * @param subject - The start of the error message.
 */
export function decodeObject(
  definition: ResourceDefinition,
  json: unknown,
  report: DecodeReport = { duplicates: new Set(), problems: [] },
  subject = cannotBeHandled(definition),
): KubeObject {
  const { kind, group, version } = definition;
  const fields = decodeFields(
    schema.ofKind(kind),
    json,
    report,
    subject,
  ) as KubeObject;
  const apiVersion = group ? `${group}/${version}` : version;
  if (
    (fields.kind !== undefined && fields.kind !== kind) ||
    (fields.apiVersion !== undefined && fields.apiVersion !== apiVersion)
  ) {
    throw apiErrors.badRequest(
      `${fields.kind} in version "${fields.apiVersion}" cannot be handled as a ${kind}: converting (${fields.apiVersion}.${fields.kind}) to (${apiVersion}.${kind}): unknown conversion`,
    );
  }
  return Object.assign({ kind, apiVersion, metadata: {} }, fields, {
    kind,
    apiVersion,
  }) as KubeObject;
}

function cannotBeHandled({ kind, version }: ResourceDefinition): string {
  return `${kind} in version "${version}" cannot be handled as a ${kind}`;
}
