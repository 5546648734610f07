import { isIP } from 'node:net';
import { KubeObject } from '../../types';
import { FieldError } from './FieldError';
import { labelProblem } from './nameRules';
import { validateLabels } from './validateMetadata';

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];

export function validateService({ spec }: KubeObject): FieldError[] {
  const errors: FieldError[] = [];
  const ports: any[] = spec.ports ?? [];
  errors.push(...validateLabels('spec.selector', spec.selector));
  if (!TYPES.includes(spec.type)) {
    errors.push(FieldError.notSupported('spec.type', spec.type, TYPES));
  }
  if (
    !['', 'None', undefined].includes(spec.clusterIP) &&
    !isIP(spec.clusterIP)
  ) {
    errors.push(
      FieldError.invalid(
        'spec.clusterIPs[0]',
        spec.clusterIP,
        'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
      ),
    );
    return errors;
  }
  const headless = spec.clusterIP === 'None';
  if (ports.length === 0 && !headless && spec.type !== 'ExternalName') {
    errors.push(FieldError.required('spec.ports'));
  }
  const names = new Set<string>();
  ports.forEach((port, index) => {
    const field = `spec.ports[${index}]`;
    errors.push(...validateName(`${field}.name`, port.name, names));
    if (ports.length > 1 && !port.name) {
      errors.push(FieldError.required(`${field}.name`));
    }
    if (!PROTOCOLS.includes(port.protocol)) {
      errors.push(
        FieldError.notSupported(`${field}.protocol`, port.protocol, PROTOCOLS),
      );
    }
    errors.push(...validatePort(`${field}.port`, port.port));
    if (typeof port.targetPort === 'number') {
      errors.push(...validatePort(`${field}.targetPort`, port.targetPort));
    }
  });
  return errors;
}

export function validateServiceUpdate(
  next: KubeObject,
  current: KubeObject,
): FieldError[] {
  const fixed = current.spec.clusterIP;
  return fixed && next.spec.clusterIP !== fixed
    ? [
        FieldError.invalid(
          'spec.clusterIPs[0]',
          [next.spec.clusterIP],
          'may not change once set',
        ),
      ]
    : [];
}

function validateName(
  field: string,
  name: string | undefined,
  taken: Set<string>,
): FieldError[] {
  if (!name) return [];
  const problem = labelProblem(name);
  const errors = problem ? [FieldError.invalid(field, name, problem)] : [];
  if (taken.has(name)) errors.push(FieldError.duplicate(field, name));
  taken.add(name);
  return errors;
}

function validatePort(field: string, port: unknown): FieldError[] {
  return Number.isInteger(port) && Number(port) >= 1 && Number(port) <= 65535
    ? []
    : [
        FieldError.invalid(
          field,
          port,
          'must be between 1 and 65535, inclusive',
        ),
      ];
}
