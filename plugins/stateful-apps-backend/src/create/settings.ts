import { Config } from '@backstage/config';
import {
  parseNamespaceList,
  splitList,
} from '@stateful-apps/backstage-plugin-common';
import { withConfigProblems } from '../lib/config';

/** Where apps may be created in one cluster. */
interface CreateClusterSettings {
  /** Names and patterns; test with `matchesNamespace`. */
  namespaces: string[];
  /** Whether those of the namespaces that do not exist are made along with an app. */
  createNamespaces: boolean;
  /** Whether the gateway may read the Secrets of Consul clusters created here. */
  useAppSecrets?: boolean;
}

/** `statefulApps.create`, without its tokens. */
export interface CreateSettings {
  /** Why nothing is created, and what to change; left out where something may be. */
  off?: string;
  /** By the name that plugin-kubernetes has for the cluster. */
  clusters: ReadonlyMap<string, CreateClusterSettings>;
  /** Image references and patterns. If absent, any image is allowed. */
  allowedImages?: string[];
}

const PATH = 'statefulApps.create';

/**
 * Reads `statefulApps.create`. It is off unless it is switched on and the
 * permission framework is, too, as that would otherwise allow everything to
 * everybody.
 */
export function readCreateSettings(config: Config): CreateSettings {
  if (config.getOptionalBoolean(`${PATH}.enabled`) !== true) {
    return off(
      withConfigProblems(
        config,
        `${PATH}.enabled`,
        `Creating apps is disabled. Set ${PATH}.enabled to true, and list clusters and namespaces in ${PATH}.clusters.`,
      ),
    );
  }
  if (config.getOptionalBoolean('permission.enabled') !== true) {
    return off(
      'Creating apps is disabled, because every signed-in user could create and delete apps. Set permission.enabled to true.',
    );
  }
  const clusters = new Map<string, CreateClusterSettings>();
  for (const cluster of config.getOptionalConfigArray(`${PATH}.clusters`) ??
    []) {
    clusters.set(cluster.getString('name').trim(), {
      namespaces: parseNamespaceList(cluster.get('namespaces')),
      createNamespaces: cluster.getOptionalBoolean('createNamespaces') ?? false,
      ...(cluster.getOptionalBoolean('useAppSecrets') && {
        useAppSecrets: true,
      }),
    });
  }
  if (clusters.size > 0)
    return { clusters, allowedImages: readAllowedImages(config) };
  return off(
    withConfigProblems(
      config,
      `${PATH}.clusters`,
      `No cluster is configured for creating apps. List clusters and namespaces in ${PATH}.clusters.`,
    ),
  );
}

function readAllowedImages(config: Config): string[] | undefined {
  const key = `${PATH}.allowedImages`;
  const value = config.getOptional(key);
  return typeof value === 'string'
    ? splitList(value)
    : config.getOptionalStringArray(key)?.flatMap(splitList);
}

function off(reason: string): CreateSettings {
  return { off: reason, clusters: new Map() };
}
