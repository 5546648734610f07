import { Config } from '@backstage/config';
import { readTokenSetting } from './readTokenSetting';
import { TextSetting } from './TextSetting';

/** What is switched on by a section of its own, and goes with a credential of its own. */
export type WriteUse = 'create' | 'repair' | 'backup';

/** The config section of each use, and the verb that messages use for it. */
export const WRITE_USES: Readonly<
  Record<WriteUse, { path: string; verb: string; done: string }>
> = {
  create: { path: 'statefulApps.create', verb: 'create', done: 'created' },
  repair: { path: 'statefulApps.repair', verb: 'repair', done: 'repaired' },
  backup: { path: 'statefulApps.backups', verb: 'back up', done: 'backed up' },
};

/** Where apps may be created or repaired in one cluster, and with which credential. */
export interface WriteSettings {
  token: TextSetting;
  namespaces: ReadonlySet<string>;
  createNamespaces: boolean;
}

/** The settings of a use by cluster, or why the use is disabled. */
export interface WriteConfig {
  /** In one sentence that ends with what to change; undefined where it is on. */
  off?: string;
  clusters: ReadonlyMap<string, WriteSettings>;
}

const NAMESPACE = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Reads the config section of a use. Throws if it is enabled and invalid. */
export function readWriteSettings(config: Config, use: WriteUse): WriteConfig {
  const { path, done } = WRITE_USES[use];
  const clusters = new Map<string, WriteSettings>();
  if (!config.getOptionalBoolean(`${path}.enabled`)) {
    return {
      off: `Apps are not ${done} from here; set ${path}.enabled, and name clusters and namespaces there.`,
      clusters,
    };
  }
  if (!config.getOptionalBoolean('permission.enabled')) {
    return {
      off: `Apps are ${done} only where the permission framework says who may; set permission.enabled beside ${path}.enabled.`,
      clusters,
    };
  }
  for (const cluster of config.getConfigArray(`${path}.clusters`)) {
    const name = cluster.getString('name');
    const at = `${path}.clusters['${name}']`;
    if (clusters.has(name)) {
      throw new Error(`${path}.clusters names the cluster '${name}' twice`);
    }
    const token = readTokenSetting(cluster, at);
    if (!token) {
      throw new Error(
        `${at} needs serviceAccountToken or serviceAccountTokenFile: apps are never ${done} with plugin-kubernetes' own credential`,
      );
    }
    clusters.set(name, {
      token,
      namespaces: readNamespaces(cluster, at),
      createNamespaces:
        use === 'create' &&
        (cluster.getOptionalBoolean('createNamespaces') ?? false),
    });
  }
  return { clusters };
}

function readNamespaces(cluster: Config, at: string): ReadonlySet<string> {
  const namespaces = cluster.getStringArray('namespaces');
  for (const name of namespaces) {
    if (!NAMESPACE.test(name)) {
      throw new Error(
        `${at}.namespaces: '${name}' is not the name of a namespace; each one is named, there are no patterns`,
      );
    }
  }
  return new Set(namespaces);
}
