import { KubeObject } from '../types';
import { apiErrors } from './apiErrors';
import { resourceByName } from './resourceByName';

const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Kubernetes' letters for generated names. */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/**
 * Mounts the ServiceAccount token into a new pod at the standard path, unless
 * the pod or the ServiceAccount disables automounting. Throws if the
 * ServiceAccount does not exist.
 */
export function mountAccountToken(
  pod: KubeObject,
  accounts: readonly KubeObject[],
): void {
  const { spec, metadata } = pod;
  const { serviceAccountName: wanted } = spec;
  const account = accounts.find(it => it.metadata.name === wanted);
  // The `default` ServiceAccount appears only a moment after its namespace.
  if (!account && wanted !== 'default') {
    throw apiErrors.forbidden(
      resourceByName('pods'),
      metadata.name,
      `error looking up service account ${metadata.namespace}/${wanted}: serviceaccount "${wanted}" not found`,
    );
  }
  const isWanted =
    spec.automountServiceAccountToken ??
    account?.automountServiceAccountToken ??
    true;
  if (!isWanted) return;
  const name = `kube-api-access-${suffixOf(metadata.uid ?? '')}`;
  let isUsed = false;
  for (const container of [
    ...(spec.initContainers ?? []),
    ...(spec.containers ?? []),
  ]) {
    const mounts = (container.volumeMounts ??= []);
    if (mounts.some((mount: any) => mount.mountPath === MOUNT_PATH)) continue;
    mounts.push({ name, readOnly: true, mountPath: MOUNT_PATH });
    isUsed = true;
  }
  if (isUsed) spec.volumes = [...(spec.volumes ?? []), tokenVolume(name)];
}

/** Derives the random suffix from the UID. */
function suffixOf(uid: string): string {
  const digits = uid.replace(/-/g, '').slice(-10).match(/../g) ?? [];
  return digits
    .map(pair => ALPHABET[parseInt(pair, 16) % ALPHABET.length])
    .join('');
}

function tokenVolume(name: string) {
  return {
    name,
    projected: {
      sources: [
        { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
        {
          configMap: {
            name: 'kube-root-ca.crt',
            items: [{ key: 'ca.crt', path: 'ca.crt' }],
          },
        },
        {
          downwardAPI: {
            items: [
              {
                path: 'namespace',
                fieldRef: {
                  apiVersion: 'v1',
                  fieldPath: 'metadata.namespace',
                },
              },
            ],
          },
        },
      ],
      defaultMode: 420,
    },
  };
}
