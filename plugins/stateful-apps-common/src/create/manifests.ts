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
import { LABEL_INSTANCE, LABEL_MANAGED_BY, MANAGED_BY } from '../annotations';
import { asRecord } from '../lib/json';
import { AppOptions, ObjectRef } from '../model';

/** An object with a known API version, kind, name and namespace. @public */
export type NamedObject<T extends { apiVersion?: string; kind?: string }> =
  T & {
    apiVersion: NonNullable<T['apiVersion']>;
    kind: NonNullable<T['kind']>;
    metadata: ObjectMeta & { name: string; namespace: string };
  };

/** An object that is written for an app. @public */
export type KubernetesObject =
  | NamedObject<ServiceAccount>
  | NamedObject<Role>
  | NamedObject<RoleBinding>
  | NamedObject<ConfigMap>
  | NamedObject<Service>
  | NamedObject<PodDisruptionBudget>
  | NamedObject<StatefulSet>;

/** A Secret of an app, as {@link buildSecret} returns it. */
export type SecretObject = NamedObject<Secret>;

/**
 * A Secret that must exist before the StatefulSet. Its values are generated
 * only where it is written. The keys by purpose:
 *
 * - `gossip-key`: `gossip.json`, Consul configuration `{"encrypt": key}` with a
 * 32-byte key in base64.
 * - `certificate-authority`: the CA's `tls.crt` and `tls.key`; no pod mounts
 * it.
 * - `server-certificate`: the CA's `ca.crt`, and `tls.crt` and `tls.key` for
 * server and client use with these names.
 * - `bootstrap-token`: `token`, a UUID, and `acl.json`, Consul configuration
 * `{"acl": {"tokens": {"initial_management": token, "agent": token}}}`.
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
      /** Name of the CA's Secret. */
      authority: string;
      commonName: string;
      dnsNames: string[];
      ipAddresses: string[];
    }
  | { purpose: 'bootstrap-token' }
);

/**
 * All objects of an app, in write order: Secrets first, the StatefulSet last.
 *
 * @public
 */
export interface AppManifests {
  objects: KubernetesObject[];
  secrets: SecretNeed[];
}

/** The label that names the kind of app: `consul` or `nginx`. */
export const LABEL_NAME = 'app.kubernetes.io/name';

/** The images that an app's pods run, each with its path in the options. */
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

/** @internal */
export function setOf({ objects }: AppManifests): SetObject {
  return objects.find((it): it is SetObject => it.kind === 'StatefulSet')!;
}

/** @internal */
export function replicasOf(options: AppOptions): number {
  return options.kind === 'consul' ? options.servers : options.replicas;
}

export type SetObject = Extract<KubernetesObject, { kind: 'StatefulSet' }>;

/**
 * The prefix of `backstage.io/managed-by-origin-location` for components read
 * from a StatefulSet. The app's `cluster/namespace/name` follows.
 */
export const ORIGIN_PREFIX = 'stateful-apps:';

/** Names an object for a message: `Service course/web`. */
export function nameObject({ kind, namespace, name }: ObjectRef): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`;
}

/**
 * Whether this plugin created the object for this app. Other objects with the
 * same name are never changed.
 *
 * @param object - from the API server.
 */
export function isOurs(object: unknown, app: string): boolean {
  const metadata = asRecord(asRecord(object)?.metadata);
  const labels = asRecord(metadata?.labels) ?? {};
  return (
    labels[LABEL_MANAGED_BY] === MANAGED_BY && labels[LABEL_INSTANCE] === app
  );
}
