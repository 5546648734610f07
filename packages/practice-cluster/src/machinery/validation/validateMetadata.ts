import { KubeObject } from '../../types';
import { FieldError } from './FieldError';
import { keyProblem, NAME_PART } from './keyProblem';
import { nameProblem } from './nameRules';

const VALUE = `(${NAME_PART})?`;
const VALUE_PATTERN = new RegExp(`^${VALUE}$`);
const VALUE_WORDS = `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '${VALUE}')`;
const MAX_LABEL = 63;
const MAX_ANNOTATION_BYTES = 256 * 1024;

export function validateMetadata(
  resource: string,
  { metadata }: KubeObject,
): FieldError[] {
  const errors: FieldError[] = [];
  const { name, generateName } = metadata;
  if (!name && !generateName) {
    errors.push(
      FieldError.required('metadata.name', 'name or generateName is required'),
    );
  } else if (name) {
    const problem = nameProblem(resource, name);
    if (problem)
      errors.push(FieldError.invalid('metadata.name', name, problem));
  }
  errors.push(...validateLabels('metadata.labels', metadata.labels));
  errors.push(...validateAnnotations(metadata.annotations));
  return errors;
}

export function validateLabels(field: string, labels: unknown): FieldError[] {
  const errors: FieldError[] = [];
  for (const [key, value] of Object.entries(labels ?? {})) {
    const problem = keyProblem(key);
    if (problem) errors.push(FieldError.invalid(field, key, problem));
    if (typeof value !== 'string' || !VALUE_PATTERN.test(value)) {
      errors.push(FieldError.invalid(field, value, VALUE_WORDS));
    } else if (value.length > MAX_LABEL) {
      errors.push(
        FieldError.invalid(
          field,
          value,
          `must be no more than ${MAX_LABEL} characters`,
        ),
      );
    }
  }
  return errors;
}

function validateAnnotations(annotations: unknown): FieldError[] {
  let bytes = 0;
  const errors: FieldError[] = [];
  for (const [key, value] of Object.entries(annotations ?? {})) {
    const problem = keyProblem(key);
    if (problem) {
      errors.push(FieldError.invalid('metadata.annotations', key, problem));
    }
    bytes += Buffer.byteLength(key) + Buffer.byteLength(String(value));
  }
  if (bytes > MAX_ANNOTATION_BYTES) {
    errors.push(
      FieldError.invalid(
        'metadata.annotations',
        '',
        `Too long: may not be more than ${MAX_ANNOTATION_BYTES} bytes`,
      ),
    );
  }
  return errors;
}
