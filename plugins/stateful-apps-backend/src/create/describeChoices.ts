import {
  ClusterChoice,
  NamespaceChoice,
  StorageClassChoice,
} from '@stateful-apps/backstage-plugin-common';
import { StorageClassFacts } from '@stateful-apps/backstage-plugin-common/internal';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { takesPods } from '@stateful-apps/engine/status';
import { WatchedCluster } from '../watch/types';
import { knownObjects, readNamespace } from './preflight/clusterReads';

/**
 * An unresponsive cluster must not block the form. The existence of its
 * namespaces then stays unknown.
 */
const TIMEOUT_MS = 5_000;

/** Describes one cluster for the creation form. */
export async function describeChoices(options: {
  gateway: CreateGateway;
  watched: WatchedCluster | undefined;
  cluster: string;
  /** The namespaces that the caller may choose. */
  namespaces: string[];
  /** Further choices, which are known to exist. */
  existing: string[];
  patterns: string[];
  /**
   * Whether missing namespaces are created with the app. Otherwise they are not
   * offered.
   */
  createNamespaces: boolean;
  signal?: AbortSignal;
}): Promise<ClusterChoice> {
  const { gateway, watched, cluster, createNamespaces } = options;
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  const signal = options.signal
    ? AbortSignal.any([options.signal, timeout])
    : timeout;
  const title = watched?.cluster.title;
  const nodes = knownObjects(watched, 'nodes');
  const classes = knownObjects(watched, 'storageclasses');
  const namespaces = await Promise.all(
    options.namespaces.map(async (name): Promise<NamespaceChoice> => {
      const { state } = await readNamespace(gateway, {
        cluster,
        namespace: name,
        signal,
      });
      return state === 'unknown'
        ? { name }
        : { name, exists: state !== 'missing' };
    }),
  );
  return {
    name: cluster,
    ...(title && { title }),
    namespaces: [
      ...namespaces.filter(
        ({ exists }) => exists !== false || createNamespaces,
      ),
      ...options.existing.map(name => ({ name, exists: true })),
    ],
    ...(options.patterns.length > 0 && { namespacePatterns: options.patterns }),
    ...(nodes.known && {
      schedulableNodes: nodes.items.filter(takesPods).length,
    }),
    ...(classes.known && {
      storageClasses: classes.items.map(storageClassChoice).sort(byName),
    }),
  };
}

function storageClassChoice(facts: StorageClassFacts): StorageClassChoice {
  const { name, isDefault, provisioner, bindingMode, reclaimPolicy } = facts;
  return {
    name,
    isDefault,
    provisioner,
    // Kubernetes has only these two modes, and defaults to Immediate.
    bindingMode:
      bindingMode === 'WaitForFirstConsumer'
        ? 'WaitForFirstConsumer'
        : 'Immediate',
    reclaimPolicy,
  };
}

function byName(a: StorageClassChoice, b: StorageClassChoice): number {
  return a.name < b.name ? -1 : 1;
}
