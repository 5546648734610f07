import { KubeObject } from '../../types';
import { FieldError } from './FieldError';
import {
  validateConfigData,
  validateConfigDataUpdate,
} from './validateConfigData';

/** Keys that Secrets of a type must have. */
const REQUIRED_KEYS = new Map([
  ['kubernetes.io/tls', ['tls.crt', 'tls.key']],
  ['kubernetes.io/ssh-auth', ['ssh-privatekey']],
  ['kubernetes.io/dockerconfigjson', ['.dockerconfigjson']],
  ['kubernetes.io/dockercfg', ['.dockercfg']],
]);
const BASIC_AUTH = 'kubernetes.io/basic-auth';
const BASIC_AUTH_KEYS = ['username', 'password'];

export function validateSecret(secret: KubeObject): FieldError[] {
  const { data = {}, type } = secret;
  const missing = (keys: readonly string[]) =>
    keys
      .filter(key => !Object.hasOwn(data, key))
      .map(key => FieldError.required(`data[${key}]`));
  const errors = validateConfigData(secret);
  errors.push(...missing(REQUIRED_KEYS.get(type) ?? []));
  // One of the two is enough.
  const credentials = missing(BASIC_AUTH_KEYS);
  if (type === BASIC_AUTH && credentials.length === BASIC_AUTH_KEYS.length) {
    errors.push(...credentials);
  }
  return errors;
}

export function validateSecretUpdate(
  next: KubeObject,
  current: KubeObject,
): FieldError[] {
  return [
    ...(next.type === current.type
      ? []
      : [FieldError.invalid('type', next.type, 'field is immutable')]),
    ...validateConfigDataUpdate(next, current),
  ];
}
