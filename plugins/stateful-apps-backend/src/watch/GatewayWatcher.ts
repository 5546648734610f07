import {
  KubernetesWatcher,
  KubernetesWatchParams,
} from '@backstage/plugin-kubernetes-node';
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import { RESOURCES } from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayError,
  GatewaySelectors,
} from '@stateful-apps/backstage-plugin-node';
import { parseWatchEvent, WatchEvent } from './watchEvents';

type WatchOptions = NonNullable<
  Parameters<KubernetesWatcher['watchResource']>[1]
>;

/**
 * Only the cluster's name is needed, because the gateway has its address and
 * credential.
 */
type GatewayWatchParams = Pick<
  KubernetesWatchParams,
  'group' | 'apiVersion' | 'plural'
> & { clusterDetails: { name: string } };

/**
 * Implements the Kubernetes plugin's watcher interface through the gateway: no
 * reconnects, no cache, and errors are events. It supports the options for
 * namespace, selectors, resource version, timeout and signal.
 */
export class GatewayWatcher implements KubernetesWatcher {
  constructor(private readonly gateway: Gateway) {}

  async *watchResource(
    params: GatewayWatchParams,
    options: WatchOptions & GatewaySelectors & { onOpen?: () => void } = {},
  ): AsyncGenerator<WatchEvent, void, undefined> {
    const skipped: number[] = [];
    try {
      const lines = this.gateway.watch(
        params.clusterDetails.name,
        resourceOf(params),
        {
          namespace: options.namespace,
          labelSelector: options.labelSelector,
          fieldSelector: options.fieldSelector,
          resourceVersion: options.resourceVersion ?? '0',
          timeoutSeconds: options.timeoutSeconds ?? 300,
          signal: options.signal ?? new AbortController().signal,
          onOpen: options.onOpen,
          onSkippedLine: bytes => skipped.push(bytes),
        },
      );
      for await (const line of lines) {
        for (const bytes of skipped.splice(0)) yield tooLong(bytes);
        yield parseWatchEvent(line);
      }
      for (const bytes of skipped.splice(0)) yield tooLong(bytes);
    } catch (error) {
      yield { type: 'ERROR', error: errorOf(error) };
    }
  }
}

function resourceOf(params: GatewayWatchParams): ResourceName {
  const { group, apiVersion, plural } = params;
  for (const { name, ...known } of Object.values(RESOURCES)) {
    if (
      name === plural &&
      known.group === group &&
      known.version === apiVersion
    ) {
      return name;
    }
  }
  throw new GatewayError(
    'not-found',
    `The gateway does not serve ${plural} of ${group || 'core'}/${apiVersion}.`,
  );
}

function errorOf(error: unknown) {
  const { reason, message, retryAfterMs } =
    error instanceof GatewayError
      ? error
      : new GatewayError('malformed', String(error));
  return {
    errorType: 'FETCH_ERROR' as const,
    reason,
    message,
    retryAfterMs,
    ends: true,
  };
}

function tooLong(bytes: number): WatchEvent {
  return {
    type: 'ERROR',
    error: {
      errorType: 'FETCH_ERROR',
      reason: 'too-large',
      message: `A line of ${bytes} bytes was skipped because it is too long.`,
      ends: false,
    },
  };
}
