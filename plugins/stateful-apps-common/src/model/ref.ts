import { AppView, IdentityView } from './view';

/**
 * Names one app: one StatefulSet of one cluster.
 *
 * @public
 */
export interface AppRef {
  cluster: string;
  namespace: string;
  name: string;
}

/** `cluster/namespace/name`: the id of an app, for rows, maps and messages. @public */
export function stringifyAppRef(ref: AppRef): string {
  return `${ref.cluster}/${ref.namespace}/${ref.name}`;
}

const APP_ID = /^(.+)\/([^/]+)\/([^/]+)$/s;

/**
 * The app that an id of `stringifyAppRef` names. It is split at the last two
 * slashes, which names of namespaces and StatefulSets never have.
 *
 * @throws TypeError if the id does not have three parts.
 * @public
 */
export function parseAppId(id: string): AppRef {
  const [, cluster, namespace, name] = APP_ID.exec(id) ?? [];
  if (!cluster) {
    throw new TypeError(
      `${JSON.stringify(
        id,
      )} is not an app ID. Expected cluster/namespace/name.`,
    );
  }
  return { cluster, namespace, name };
}

/**
 * The DNS name of an identity, without the cluster's domain. Where the set
 * names no governing Service, it is the pod's own name, which does not resolve.
 *
 * @public
 */
export function dnsNameOf(
  { ref, set }: Pick<AppView, 'ref' | 'set'>,
  { name }: Pick<IdentityView, 'name'>,
): string {
  return set.service ? `${name}.${set.service}.${ref.namespace}.svc` : name;
}
