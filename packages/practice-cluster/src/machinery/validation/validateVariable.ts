import { FieldError } from './FieldError';

const NAME = /^[ -<>-~]+$/;
/** Fields of a pod that a variable may take its value from. */
const POD_FIELDS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const MAP_ENTRY = /^metadata\.(labels|annotations)\['[^']+'\]$/;

/** A variable of a container's environment. */
export function validateVariable(
  field: string,
  { name, value, valueFrom }: Record<string, any>,
): FieldError[] {
  const errors: FieldError[] = [];
  if (!name) errors.push(FieldError.required(`${field}.name`));
  else if (!NAME.test(name)) {
    errors.push(
      FieldError.invalid(
        `${field}.name`,
        name,
        "a valid environment variable name must consist only of printable ASCII characters other than '='",
      ),
    );
  }
  if (!valueFrom) return errors;
  if (value) {
    errors.push(
      FieldError.invalid(
        `${field}.valueFrom`,
        '',
        'may not be specified when `value` is not empty',
      ),
    );
    return errors;
  }
  const { fieldRef } = valueFrom;
  if (fieldRef && !isPodField(fieldRef.fieldPath ?? '')) {
    errors.push(
      FieldError.invalid(
        `${field}.valueFrom.fieldRef.fieldPath`,
        fieldRef.fieldPath,
        `error converting fieldPath: field label not supported: ${fieldRef.fieldPath}`,
      ),
    );
  }
  for (const source of ['configMapKeyRef', 'secretKeyRef']) {
    if (valueFrom[source] && !valueFrom[source].key) {
      errors.push(FieldError.required(`${field}.valueFrom.${source}.key`));
    }
  }
  return errors;
}

function isPodField(path: string): boolean {
  return POD_FIELDS.includes(path) || MAP_ENTRY.test(path);
}
