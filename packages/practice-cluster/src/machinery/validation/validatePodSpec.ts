import { asObjects } from './asObjects';
import { FieldError } from './FieldError';
import { labelProblem, nameProblem } from './nameRules';
import { validateContainer } from './validateContainer';
import { validateScheduling } from './validateScheduling';
import { validateVolume } from './validateVolume';

const MAX_ID = 2 ** 31 - 1;
const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];

export function validatePodSpec(
  field: string,
  spec: Record<string, any>,
): FieldError[] {
  const errors: FieldError[] = [];
  const volumes = new Set<string>();
  asObjects(spec.volumes).forEach((volume, index) => {
    const path = `${field}.volumes[${index}]`;
    errors.push(...validateName(`${path}.name`, volume.name, volumes));
    errors.push(...validateVolume(path, volume));
  });
  const containers = asObjects(spec.containers);
  if (containers.length === 0) {
    errors.push(FieldError.required(`${field}.containers`));
  }
  const names = new Set<string>();
  for (const [list, members] of [
    ['containers', containers],
    ['initContainers', asObjects(spec.initContainers)],
  ] as const) {
    members.forEach((container, index) => {
      const path = `${field}.${list}[${index}]`;
      errors.push(...validateName(`${path}.name`, container.name, names));
      errors.push(...validateContainer(path, container, volumes));
    });
  }
  const { serviceAccountName: account } = spec;
  const accountProblem = account && nameProblem('serviceaccounts', account);
  if (accountProblem) {
    errors.push(
      FieldError.invalid(
        `${field}.serviceAccountName`,
        account,
        accountProblem,
      ),
    );
  }
  errors.push(...validateScheduling(field, spec));
  errors.push(
    ...validateIds(`${field}.securityContext`, spec.securityContext ?? {}),
  );
  if (!RESTART_POLICIES.includes(spec.restartPolicy)) {
    errors.push(
      FieldError.notSupported(
        `${field}.restartPolicy`,
        spec.restartPolicy,
        RESTART_POLICIES,
      ),
    );
  }
  return errors;
}

function validateIds(
  field: string,
  context: Record<string, unknown>,
): FieldError[] {
  return ['fsGroup', 'runAsUser', 'runAsGroup'].flatMap(name => {
    const id = Number(context[name] ?? 0);
    return id >= 0 && id <= MAX_ID
      ? []
      : [
          FieldError.invalid(
            `${field}.${name}`,
            id,
            `must be between 0 and ${MAX_ID}, inclusive`,
          ),
        ];
  });
}

function validateName(
  field: string,
  name: unknown,
  taken: Set<string>,
): FieldError[] {
  if (typeof name !== 'string' || name === '') {
    return [FieldError.required(field)];
  }
  const problem = labelProblem(name);
  if (problem) return [FieldError.invalid(field, name, problem)];
  if (taken.has(name)) return [FieldError.duplicate(field, name)];
  taken.add(name);
  return [];
}
