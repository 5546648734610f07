import { ObjectRef, SecretNeed } from '@stateful-apps/backstage-plugin-common';
import {
  buildSecret,
  NOT_PRUNED,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { KubeObject } from '../../gateway/kubeObject';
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

/**
 * A Secret as the next version of an existing one. It keeps the existing options
 * for Argo CD, because changing another manager's value is a conflict.
 */
export function replacing(
  before: KubeObject,
  secret: SecretObject,
): SecretObject {
  const { uid, annotations: existing = {} } = before.metadata;
  const annotations = { ...secret.metadata.annotations };
  for (const [key, value] of Object.entries(NOT_PRUNED))
    annotations[key] = existing[key] ?? value;
  return { ...secret, metadata: { ...secret.metadata, annotations, uid } };
}

/** A Secret for display in a dry run. No key is generated. */
export function placeholderSecret(need: SecretNeed): SecretObject {
  const values = SECRET_KEYS[need.purpose].map(key => [
    key,
    'not generated yet',
  ]);
  return secretObject(need, Object.fromEntries(values));
}
