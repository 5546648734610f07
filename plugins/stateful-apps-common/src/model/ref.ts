/** Identifies an app: one StatefulSet in one cluster. @public */
export interface AppRef {
  cluster: string;
  namespace: string;
  name: string;
}

/** `cluster/namespace/name`: the ID of an app, for rows, maps and logs. @public */
export function stringifyAppRef(ref: AppRef): string {
  return `${ref.cluster}/${ref.namespace}/${ref.name}`;
}

/** An app's name in a sentence, such as `course/consul on practice`. @internal */
export function formatAppName({ cluster, namespace, name }: AppRef): string {
  return `${namespace}/${name} on ${cluster}`;
}

const APP_ID = /^(.+)\/([^/]+)\/([^/]+)$/s;

/** Like `parseAppId`, but returns `undefined` for a malformed ID. @internal */
export function tryParseAppId(id: string): AppRef | undefined {
  const [, cluster, namespace, name] = APP_ID.exec(id) ?? [];
  return cluster ? { cluster, namespace, name } : undefined;
}

/**
 * Parses the result of `stringifyAppRef`. It splits at the last two slashes,
 * because only the cluster name can contain a slash.
 *
 * @throws TypeError if the ID does not have three parts.
 *
 * @public
 */
export function parseAppId(id: string): AppRef {
  const ref = tryParseAppId(id);
  if (!ref) {
    throw new TypeError(
      `${JSON.stringify(id)} is not an app ID. Expected cluster/namespace/name.`,
    );
  }
  return ref;
}

/** @public */
export interface ObjectRef {
  apiVersion: string;
  kind: string;
  namespace?: string;
  name: string;
}

/** The Service through which clients reach an app. @public */
export interface AppAddress {
  service: string;
  scheme: 'http' | 'https';
  /** @remarks `type: integer` */
  port: number;
  /** Set if `port` is that of the pods, which the Service need not list. */
  isHeadless?: true;
}
