import { FieldSet } from './FieldSet';
import { FieldSetBuilder } from './FieldSetBuilder';

/** System fields and the fields that identify the object. */
const SYSTEM_FIELDS = [
  [],
  ['f:apiVersion'],
  ['f:kind'],
  ['f:metadata'],
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    'selfLink',
    'uid',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map(name => ['f:metadata', `f:${name}`]),
];
const SYSTEM = FieldSetBuilder.from(SYSTEM_FIELDS);

/**
 * Removes system fields and fields that this path cannot write: `spec` on the
 * `status` subresource, and `status` elsewhere.
 */
export function ownableFields(
  set: FieldSet,
  options: { hasStatus: boolean; subresource?: string },
): FieldSet {
  const children = new Map(set.minus(SYSTEM).children);
  if (options.subresource === 'status') children.delete('f:spec');
  else if (options.hasStatus) children.delete('f:status');
  return new FieldSet(false, children);
}
