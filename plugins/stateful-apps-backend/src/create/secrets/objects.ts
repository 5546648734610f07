import {
  buildSecret,
  SecretNeed,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common';
import { SecretValues } from './SecretValues';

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
