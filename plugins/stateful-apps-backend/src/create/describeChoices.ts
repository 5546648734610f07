import {
  ClusterChoice,
  NamespaceChoice,
  StorageClassChoice,
  StorageClassFacts,
  takesPods,
} from '@stateful-apps/backstage-plugin-common';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { WatchedCluster } from '../watch/types';
import { knownObjects, readNamespace } from './preflight/clusterReads';

/** A cluster that does not answer holds up no form; whether its namespaces exist is then not known. */
const TIMEOUT_MS = 5_000;

/** One cluster as a choice, with what is known of it. */
export async function describeChoices(options: {
  gateway: CreateGateway;
  watched: WatchedCluster | undefined;
  cluster: string;
  /** Those that the caller may choose. */
  namespaces: string[];
  /** Further choices, which are known to exist. */
  existing: string[];
  patterns: string[];
  /** Whether those that do not exist are made along with an app; else they are no choice. */
  createNamespaces: boolean;
  signal?: AbortSignal;
}): Promise<ClusterChoice> {
  const { gateway, watched, cluster, createNamespaces } = options;
  const patience = AbortSignal.timeout(TIMEOUT_MS);
  const signal = options.signal
    ? AbortSignal.any([options.signal, patience])
    : patience;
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
    // Kubernetes knows these two, and takes the first where none is given.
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
