import { quantityNanos } from '../decode/quantityNanos';
import { FieldError } from './FieldError';
import { asObjects } from './asObjects';
import { validateHandler } from './validateHandler';
import { validateVariable } from './validateVariable';

const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];
const MAX_PORT_NAME = 15;
const STANDARD_RESOURCES = /^(cpu|memory|ephemeral-storage|hugepages-.+)$/;

/**
 * A container of a pod.
 *
 * @param volumes - Names of the pod's volumes.
 */
export function validateContainer(
  field: string,
  container: Record<string, any>,
  volumes: ReadonlySet<string>,
): FieldError[] {
  const errors: FieldError[] = [];
  if (!container.image) errors.push(FieldError.required(`${field}.image`));
  if (!PULL_POLICIES.includes(container.imagePullPolicy)) {
    errors.push(
      FieldError.notSupported(
        `${field}.imagePullPolicy`,
        container.imagePullPolicy,
        PULL_POLICIES,
      ),
    );
  }
  errors.push(...validatePorts(`${field}.ports`, asObjects(container.ports)));
  asObjects(container.env).forEach((variable, index) => {
    errors.push(...validateVariable(`${field}.env[${index}]`, variable));
  });
  errors.push(
    ...validateMounts(
      `${field}.volumeMounts`,
      asObjects(container.volumeMounts),
      volumes,
    ),
  );
  for (const probe of ['livenessProbe', 'readinessProbe', 'startupProbe']) {
    errors.push(...validateHandler(`${field}.${probe}`, container[probe]));
  }
  for (const hook of ['postStart', 'preStop']) {
    errors.push(
      ...validateHandler(
        `${field}.lifecycle.${hook}`,
        container.lifecycle?.[hook],
      ),
    );
  }
  errors.push(
    ...validateResources(`${field}.resources`, container.resources ?? {}),
  );
  return errors;
}

function validatePorts(
  field: string,
  ports: Array<Record<string, any>>,
): FieldError[] {
  const names = new Set<string>();
  return ports.flatMap(({ containerPort, name }, index) => {
    const errors: FieldError[] = [];
    const path = `${field}[${index}]`;
    if (name && name.length > MAX_PORT_NAME) {
      errors.push(
        FieldError.invalid(
          `${path}.name`,
          name,
          `must be no more than ${MAX_PORT_NAME} characters`,
        ),
      );
    } else if (name && names.has(name)) {
      errors.push(FieldError.duplicate(`${path}.name`, name));
    }
    names.add(name);
    if (!(containerPort >= 1 && containerPort <= 65535)) {
      errors.push(
        FieldError.invalid(
          `${path}.containerPort`,
          containerPort,
          'must be between 1 and 65535, inclusive',
        ),
      );
    }
    return errors;
  });
}

function validateMounts(
  field: string,
  mounts: Array<Record<string, any>>,
  volumes: ReadonlySet<string>,
): FieldError[] {
  const paths = new Set<string>();
  return mounts.flatMap(({ name, mountPath }, index) => {
    const errors: FieldError[] = [];
    const path = `${field}[${index}]`;
    if (!volumes.has(name)) {
      errors.push(FieldError.notFound(`${path}.name`, name));
    }
    if (!mountPath) errors.push(FieldError.required(`${path}.mountPath`));
    else if (paths.has(mountPath)) {
      errors.push(
        FieldError.invalid(`${path}.mountPath`, mountPath, 'must be unique'),
      );
    }
    paths.add(mountPath);
    return errors;
  });
}

function validateResources(
  field: string,
  resources: Record<string, Record<string, string>>,
): FieldError[] {
  const { requests = {}, limits = {} } = resources;
  const errors = ['limits', 'requests'].flatMap(list =>
    Object.keys(resources[list] ?? {}).flatMap(name =>
      validateResourceName(`${field}.${list}[${name}]`, name),
    ),
  );
  for (const [name, amount] of Object.entries(requests)) {
    const limit = limits[name];
    const isMore =
      limit !== undefined &&
      (quantityNanos(amount) ?? 0n) > (quantityNanos(limit) ?? 0n);
    if (isMore) {
      errors.push(
        FieldError.invalid(
          `${field}.requests`,
          amount,
          `must be less than or equal to ${name} limit of ${limit}`,
        ),
      );
    }
  }
  return errors;
}

function validateResourceName(field: string, name: string): FieldError[] {
  if (name.includes('/') || STANDARD_RESOURCES.test(name)) return [];
  return [
    'must be a standard resource type or fully qualified',
    'must be a standard resource for containers',
  ].map(words => FieldError.invalid(field, name, words));
}
