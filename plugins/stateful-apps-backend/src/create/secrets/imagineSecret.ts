import {
  SecretNeed,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common';
import { SECRET_KEYS } from './readSecretValues';
import { secretObject } from './objects';

/** A Secret that is only shown: no key is made for it. */
export function placeholderSecret(need: SecretNeed): SecretObject {
  const values = SECRET_KEYS[need.purpose].map(key => [key, 'not made yet']);
  return secretObject(need, Object.fromEntries(values));
}
