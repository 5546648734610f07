import {
  buildSecret,
  ObjectRef,
  SecretNeed,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common';
import { SECRET_KEYS, SecretValues } from './values';

/** A Secret as answers name it. */
export function secretRef({ namespace, name }: SecretNeed): ObjectRef {
  return { apiVersion: 'v1', kind: 'Secret', namespace, name };
}

/** A Secret as it is written: immutable, but for the certificate that is renewed. */
export function secretObject(
  need: SecretNeed,
  values: SecretValues,
): SecretObject {
  return {
    ...buildSecret(need, values),
    ...(need.purpose !== 'server-certificate' && { immutable: true }),
  };
}

/** A Secret that is only shown: no key is made for it. */
export function placeholderSecret(need: SecretNeed): SecretObject {
  const values = SECRET_KEYS[need.purpose].map(key => [
    key,
    'not generated yet',
  ]);
  return secretObject(need, Object.fromEntries(values));
}
