import { Config } from '@backstage/config';
import {
  matchesNamespace,
  requireNamespaceList,
} from '@stateful-apps/backstage-plugin-common/internal';
import { readTokenSetting, TextSetting } from './secretSetting';

/** A feature with its own config section and its own credential. */
export type WriteUse = 'create' | 'repair' | 'backup';

/** The config section of each use, and the verb that messages use for it. */
export const WRITE_USES: Readonly<
  Record<WriteUse, { path: string; verb: string; done: string }>
> = {
  create: { path: 'statefulApps.create', verb: 'create', done: 'created' },
  repair: { path: 'statefulApps.repair', verb: 'repair', done: 'repaired' },
  backup: { path: 'statefulApps.backups', verb: 'back up', done: 'backed up' },
};

/** Namespace names and patterns. Iterating yields them as configured. */
interface NamespaceList extends Iterable<string> {
  has(namespace: string): boolean;
}

/**
 * The namespaces in which a use is allowed in one cluster, and its credential.
 */
export interface WriteSettings {
  /** If absent, the use fails in this cluster. It never borrows the Kubernetes plugin's credential. */
  token?: TextSetting;
  namespaces: NamespaceList;
  createNamespaces: boolean;
  useAppSecrets?: boolean;
}

/** The settings of a use by cluster, or why the use is disabled. */
export interface WriteConfig {
  /** Why the use is disabled, and the fix; `undefined` if it is enabled. */
  off?: string;
  clusters: ReadonlyMap<string, WriteSettings>;
}

/** Reads the config section of a use. Throws if it is enabled and invalid. */
export function readWriteSettings(config: Config, use: WriteUse): WriteConfig {
  const { path, done } = WRITE_USES[use];
  const clusters = new Map<string, WriteSettings>();
  if (!config.getOptionalBoolean(`${path}.enabled`)) {
    return {
      off: `Apps cannot be ${done} from Backstage. Set ${path}.enabled, and list the clusters and namespaces in ${path}.clusters.`,
      clusters,
    };
  }
  if (!config.getOptionalBoolean('permission.enabled')) {
    return {
      off: `Apps cannot be ${done} without the permission framework. Set permission.enabled as well as ${path}.enabled.`,
      clusters,
    };
  }
  const entries = config.getConfigArray(`${path}.clusters`);
  for (const cluster of entries) {
    const name = readClusterName(cluster, entries);
    const at = `${path}.clusters['${name}']`;
    if (clusters.has(name)) {
      throw new Error(`${path}.clusters lists the cluster '${name}' twice`);
    }
    const token = readTokenSetting(cluster, at);
    clusters.set(name, {
      token,
      namespaces: readNamespaces(cluster, at),
      createNamespaces:
        use === 'create' &&
        (cluster.getOptionalBoolean('createNamespaces') ?? false),
      ...(use === 'create' &&
        cluster.getOptionalBoolean('useAppSecrets') && { useAppSecrets: true }),
    });
  }
  return { clusters };
}

/** Why a use does not work in a cluster whose token is unset. */
export function describeMissingToken(use: WriteUse, cluster: string): string {
  const { path, done } = WRITE_USES[use];
  return `Apps cannot be ${done} in cluster '${cluster}', because ${path}.clusters has no token for it. If the token comes from an environment variable, set the variable and restart the backend.`;
}

function readNamespaces(cluster: Config, at: string): NamespaceList {
  const namespaces = requireNamespaceList(
    cluster.get('namespaces'),
    `${at}.namespaces`,
  );
  return {
    has: namespace => matchesNamespace(namespaces, namespace),
    [Symbol.iterator]: () => namespaces.values(),
  };
}

/** The trimmed `name` of a list entry, unless another entry already has that name. */
export function readClusterName(entry: Config, entries: Config[]): string {
  const name = entry.getString('name');
  const isTaken = entries.some(it => it.getString('name') === name.trim());
  return isTaken ? name : name.trim();
}
