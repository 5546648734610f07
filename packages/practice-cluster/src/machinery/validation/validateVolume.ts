import { FieldError } from './FieldError';
import { asObjects } from './asObjects';

/** Volume sources that refer to an object, with the field that names it. */
const NAMED_BY = new Map([
  ['configMap', 'name'],
  ['secret', 'secretName'],
  ['persistentVolumeClaim', 'claimName'],
]);

/** The source of a pod's volume. */
export function validateVolume(
  field: string,
  { name: _name, ...sources }: Record<string, any>,
): FieldError[] {
  const [first, ...more] = Object.keys(sources).sort();
  const errors = more.map(source =>
    FieldError.forbidden(
      `${field}.${source}`,
      'may not specify more than 1 volume type',
    ),
  );
  if (errors.length > 0 || first === undefined) return errors;
  const source = sources[first];
  const naming = NAMED_BY.get(first);
  if (naming && !source[naming]) {
    errors.push(FieldError.required(`${field}.${first}.${naming}`));
  }
  asObjects(source.items).forEach(({ path = '' }, index) => {
    const at = `${field}.${first}.items[${index}].path`;
    if (!path) errors.push(FieldError.required(at));
    else if (path.startsWith('/')) {
      errors.push(FieldError.invalid(at, path, 'must be a relative path'));
    } else if (path.split('/').includes('..')) {
      errors.push(FieldError.invalid(at, path, "must not contain '..'"));
    }
  });
  return errors;
}
