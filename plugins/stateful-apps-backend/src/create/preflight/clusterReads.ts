import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { FactsByResource } from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
  GatewayErrorReason,
} from '@stateful-apps/backstage-plugin-node';
import { Known, PreflightFacts } from '@stateful-apps/engine/create';
import { KubeObject, readKubeObject } from '../../gateway/kubeObject';
import { WatchedCluster } from '../../watch/types';

/**
 * The message of a failed cluster request.
 *
 * @throws any error that did not come from the cluster.
 */
export function clusterErrorMessage(error: unknown): string {
  if (error instanceof GatewayError) return error.message;
  throw error;
}

/**
 * The watched objects of a resource, optionally in one namespace, or the reason
 * why they were never read.
 */
export function knownObjects<R extends ResourceName>(
  watched: WatchedCluster | undefined,
  resource: R,
  namespace?: string,
): Known<FactsByResource[R]> {
  const watcher = watched?.watcher;
  if (!watcher) {
    const message =
      watched?.cluster.message ?? 'The cluster is not being watched.';
    return { known: false, message };
  }
  const freshness = watcher
    .freshness({ namespace })
    .find(it => it.resource === resource);
  switch (freshness?.state) {
    case 'loading':
      return { known: false, message: `${resource} are still loading.` };
    case 'forbidden':
    case 'failed':
      return {
        known: false,
        message: freshness.message ?? `${resource} cannot be read.`,
      };
    default: {
      const items = [...watcher.store.all(resource)].filter(
        it => namespace === undefined || it.namespace === namespace,
      );
      return { known: true, items };
    }
  }
}

/** After one of these errors, other requests would fail too. */
const UNREACHABLE: ReadonlySet<GatewayErrorReason> = new Set([
  'unreachable',
  'gateway-missing',
  'timeout',
  'unauthorized',
  'unreadable',
  'untrusted',
]);

/** Whether the namespace exists, or why that is unknown. */
export async function readNamespace(
  gateway: CreateGateway,
  options: { cluster: string; namespace: string; signal?: AbortSignal },
): Promise<{
  state: PreflightFacts['namespace']['state'];
  message?: string;
  /** Why the cluster cannot be reached at all. */
  unreachable?: string;
  metadata?: KubeObject['metadata'];
}> {
  const { cluster, namespace: name, signal } = options;
  try {
    const raw = await gateway.getObject(
      { cluster, resource: 'namespaces', name },
      { signal },
    );
    if (raw === undefined) return { state: 'missing' };
    const { metadata } = readKubeObject(raw);
    return {
      state: metadata.deletionTimestamp ? 'terminating' : 'exists',
      metadata,
    };
  } catch (error) {
    const message = clusterErrorMessage(error);
    const down = error instanceof GatewayError && UNREACHABLE.has(error.reason);
    return { state: 'unknown', message, ...(down && { unreachable: message }) };
  }
}
