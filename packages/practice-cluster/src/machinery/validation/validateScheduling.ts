import { FieldError } from './FieldError';
import { asObjects } from './asObjects';
import { keyProblem } from './keyProblem';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const OPERATORS = ['Equal', 'Exists'];

/** Where a pod may run: its affinity to pods, and its tolerations. */
export function validateScheduling(
  field: string,
  { affinity = {}, tolerations }: Record<string, any>,
): FieldError[] {
  const errors: FieldError[] = [];
  for (const kind of ['podAffinity', 'podAntiAffinity']) {
    const terms = affinity[kind] ?? {};
    const path = `${field}.affinity.${kind}`;
    asObjects(terms[REQUIRED]).forEach((term, index) => {
      errors.push(...validateTerm(`${path}.${REQUIRED}[${index}]`, term));
    });
    asObjects(terms[PREFERRED]).forEach(({ weight = 0, ...rest }, index) => {
      const at = `${path}.${PREFERRED}[${index}]`;
      if (weight < 1 || weight > 100) {
        errors.push(
          FieldError.invalid(
            `${at}.weight`,
            weight,
            'must be in the range 1-100',
          ),
        );
      }
      const term = rest.podAffinityTerm ?? {};
      errors.push(...validateTerm(`${at}.podAffinityTerm`, term));
    });
  }
  asObjects(tolerations).forEach(({ operator }, index) => {
    if (operator && !OPERATORS.includes(operator)) {
      errors.push(
        FieldError.notSupported(
          `${field}.tolerations[${index}].operator`,
          operator,
          OPERATORS,
        ),
      );
    }
  });
  return errors;
}

function validateTerm(
  field: string,
  { topologyKey = '' }: Record<string, any>,
): FieldError[] {
  const at = `${field}.topologyKey`;
  const errors: FieldError[] = [];
  if (!topologyKey) {
    errors.push(FieldError.required(at, 'can not be empty'));
    errors.push(
      FieldError.invalid(at, topologyKey, 'name part must be non-empty'),
    );
  }
  const problem = keyProblem(topologyKey);
  if (problem) errors.push(FieldError.invalid(at, topologyKey, problem));
  return errors;
}
