import type { StatefulSet } from 'kubernetes-types/apps/v1';
import type {
  ConfigMap,
  Secret,
  Service,
  ServiceAccount,
} from 'kubernetes-types/core/v1';
import type { ObjectMeta } from 'kubernetes-types/meta/v1';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1';
import type { Role, RoleBinding } from 'kubernetes-types/rbac/v1';
import { AppOptions } from '../model';

/** An object of which it is known what it is and what it is called. @public */
export type NamedObject<T extends { apiVersion?: string; kind?: string }> =
  T & {
    apiVersion: NonNullable<T['apiVersion']>;
    kind: NonNullable<T['kind']>;
    metadata: ObjectMeta & { name: string; namespace: string };
  };

/** An object of an app as it is written, typed as Kubernetes has it. @public */
export type KubernetesObject =
  | NamedObject<ServiceAccount>
  | NamedObject<Role>
  | NamedObject<RoleBinding>
  | NamedObject<ConfigMap>
  | NamedObject<Service>
  | NamedObject<PodDisruptionBudget>
  | NamedObject<StatefulSet>;

/** A Secret of an app, as {@link buildSecret} makes it. @public */
export type SecretObject = NamedObject<Secret>;

/**
 * A Secret that must be there before the StatefulSet, and what its keys hold.
 * Its values are made where it is written, and nowhere else.
 *
 * - `gossip-key`: `gossip.json`, Consul configuration `{"encrypt": key}` with a key of 32 bytes in base64.
 * - `certificate-authority`: `tls.crt` and `tls.key` of the authority; no pod mounts it.
 * - `server-certificate`: `ca.crt` of that authority and `tls.crt` and `tls.key` of a certificate by it, for servers and for clients, with these names.
 * - `bootstrap-token`: `token`, a UUID, and `acl.json`, Consul configuration `{"acl": {"tokens": {"initial_management": token, "agent": token}}}`.
 *
 * @public
 */
export type SecretNeed = {
  name: string;
  namespace: string;
  labels: Record<string, string>;
  annotations?: Record<string, string>;
} & (
  | { purpose: 'gossip-key' }
  | { purpose: 'certificate-authority'; commonName: string }
  | {
      purpose: 'server-certificate';
      /** Name of the Secret of the authority. */
      authority: string;
      commonName: string;
      dnsNames: string[];
      ipAddresses: string[];
    }
  | { purpose: 'bootstrap-token' }
);

/** All of which an app consists, in the order of writing: Secrets first, the StatefulSet last. @public */
export interface AppManifests {
  objects: KubernetesObject[];
  secrets: SecretNeed[];
}

/** Value of the label `app.kubernetes.io/managed-by` on all that is created here. @public */
export const MANAGED_BY = 'stateful-apps';

/** Label that says by what an object is managed. @public */
export const LABEL_MANAGED_BY = 'app.kubernetes.io/managed-by';

/** Label that says to which app an object belongs. @public */
export const LABEL_INSTANCE = 'app.kubernetes.io/instance';

/** Label that says what kind of app it is: `consul` or `nginx`. @public */
export const LABEL_NAME = 'app.kubernetes.io/name';

/** The images that the pods of an app run, each with its place in the options. @internal */
export function imagesOf(
  options: AppOptions,
): Array<{ path: string[]; image: string }> {
  const html = options.kind === 'nginx' ? options.html : undefined;
  return [
    { path: ['image'], image: options.image },
    ...(html?.source === 'git'
      ? [{ path: ['html', 'image'], image: html.image }]
      : []),
  ];
}
