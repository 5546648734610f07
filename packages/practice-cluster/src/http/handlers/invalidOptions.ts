import { FieldError } from '../../machinery/validation/FieldError';
import { invalid } from '../../machinery/validation/invalid';

/** 422 for the options of a request. */
export function invalidOptions(verb: string, errors: readonly FieldError[]) {
  const kind = `${verb[0].toUpperCase()}${verb.slice(1)}Options`;
  return invalid({ group: 'meta.k8s.io', kind }, '', errors);
}
