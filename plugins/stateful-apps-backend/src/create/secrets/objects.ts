import { ObjectRef, SecretNeed } from '@stateful-apps/backstage-plugin-common';
import {
  buildSecret,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { SECRET_KEYS, SecretValues } from './values';

export function secretRef({ namespace, name }: SecretNeed): ObjectRef {
  return { apiVersion: 'v1', kind: 'Secret', namespace, name };
}

/**
 * Secrets are immutable, except for the server certificate, which is renewed.
 */
export function secretObject(
  need: SecretNeed,
  values: SecretValues,
): SecretObject {
  return {
    ...buildSecret(need, values),
    ...(need.purpose !== 'server-certificate' && { immutable: true }),
  };
}

/** A Secret for display in a dry run. No key is generated. */
export function placeholderSecret(need: SecretNeed): SecretObject {
  const values = SECRET_KEYS[need.purpose].map(key => [
    key,
    'not generated yet',
  ]);
  return secretObject(need, Object.fromEntries(values));
}
