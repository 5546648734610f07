import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { ResourceName } from '@stateful-apps/backstage-plugin-common';
import {
  Gateway,
  GatewayCluster,
  GatewayError,
  GatewayListOptions,
  GatewayWatchOptions,
  MemberOutcome,
  MemberRequest,
  PodLogRequest,
  unpackOutcomes,
} from '@stateful-apps/backstage-plugin-node';
import { truncatedResponseError } from './errors';
import { GatewayConnection, withTimeout } from './GatewayConnection';
import { readBytes, readLines } from './streams';

/** How long the gateway may take; its own limits are below. */
const TIMEOUT_MS = 75_000;

/** A plan waits for it. */
const LEASE_TIMEOUT_MS = 7_000;

/** What a member's answers may take longer on their way back. */
const MEMBER_GRACE_MS = 2_000;

/** Of what the gateway says of a member's answers besides. */
const MAX_HEAD_BYTES = 256 * 1024;

const MAX_LIST_BYTES = 64 * 1024 * 1024;
const MAX_STATS_BYTES = 16 * 1024 * 1024;
const MAX_LEASE_BYTES = 4 * 1024 * 1024;

/** etcd takes no object above 1.5 MB unless told to; ten times that as JSON is no object of ours. */
const MAX_LINE_BYTES = 12 * 1024 * 1024;

/** 4 kB of text, which in UTF-8 is three times as much at most, and the instant before it. */
const MAX_LOG_LINE_BYTES = 3 * 4096 + 64;

/** Speaks HTTP to the gateway module, as the plugin itself and nobody else. */
export class GatewayClient implements Gateway {
  readonly #connection: GatewayConnection;

  private constructor(connection: GatewayConnection) {
    this.#connection = connection;
  }

  static create(options: {
    discovery: DiscoveryService;
    auth: AuthService;
  }): GatewayClient {
    return new GatewayClient(GatewayConnection.create(options));
  }

  async listClusters(options?: {
    signal?: AbortSignal;
  }): Promise<GatewayCluster[]> {
    const answer = await this.#connection.requestJson(
      {
        path: ['clusters'],
        signal: withTimeout(options?.signal, TIMEOUT_MS),
      },
      MAX_STATS_BYTES,
    );
    const { clusters } = answer.value as { clusters?: GatewayCluster[] };
    if (!Array.isArray(clusters)) {
      throw new GatewayError(
        'malformed',
        'The gateway returned no list of clusters.',
      );
    }
    return clusters;
  }

  async list(
    cluster: string,
    resource: ResourceName,
    options: GatewayListOptions = {},
  ): Promise<unknown> {
    const { namespace, limit, continueToken, signal, onSize } = options;
    const answer = await this.#connection.requestJson(
      {
        path: ['clusters', cluster, 'resources', resource],
        query: {
          namespace,
          limit,
          continue: continueToken,
          resourceVersion: options.resourceVersion,
          resourceVersionMatch: options.resourceVersionMatch,
        },
        signal: withTimeout(signal, TIMEOUT_MS),
      },
      MAX_LIST_BYTES,
    );
    onSize?.(answer.bytes);
    return answer.value;
  }

  async *watch(
    cluster: string,
    resource: ResourceName,
    options: GatewayWatchOptions,
  ): AsyncGenerator<string, void, undefined> {
    const { namespace, resourceVersion, timeoutSeconds, signal } = options;
    try {
      const response = await this.#connection.request({
        path: ['clusters', cluster, 'resources', resource, 'watch'],
        query: { namespace, resourceVersion, timeoutSeconds },
        signal,
      });
      options.onOpen?.();
      if (!response.body) return;
      yield* readLines(response.body, {
        maxBytes: MAX_LINE_BYTES,
        onSkippedLine: options.onSkippedLine,
      });
    } catch (error) {
      if (signal.aborted) return;
      throw truncatedResponseError(error);
    }
  }

  async askMember(request: MemberRequest): Promise<MemberOutcome[]> {
    const { cluster, namespace, pod, operations } = request;
    const { app, uid, scheme, port, tlsPort, serverName } = request;
    const { path, timeoutMs, maxBytes } = request;
    const response = await this.#connection.request({
      path: [
        ...['clusters', cluster, 'namespaces', namespace],
        ...['pods', pod, 'member'],
      ],
      query: {
        operations: operations.join(),
        ...{ app, uid, scheme, port, tlsPort, serverName },
        ...{ path, timeoutMs, maxBytes },
      },
      signal: withTimeout(request.signal, timeoutMs + MEMBER_GRACE_MS),
    });
    const packed = await readBytes(
      response,
      MAX_HEAD_BYTES + operations.length * maxBytes,
    ).catch(error => {
      throw truncatedResponseError(error);
    });
    return unpackOutcomes(packed, operations.length);
  }

  async *podLog(
    request: PodLogRequest,
  ): AsyncGenerator<string, void, undefined> {
    const { cluster, namespace, pod, container, signal } = request;
    const { follow, previous = false, tailLines, sinceTime } = request;
    try {
      const response = await this.#connection.request({
        path: [
          ...['clusters', cluster, 'namespaces', namespace],
          ...['pods', pod, 'containers', container, 'log'],
        ],
        query: { follow, previous, tailLines, sinceTime },
        signal,
      });
      request.onOpen?.();
      if (!response.body) return;
      yield* readLines(response.body, {
        maxBytes: MAX_LOG_LINE_BYTES,
        cut: true,
      });
    } catch (error) {
      if (signal.aborted) return;
      throw truncatedResponseError(error);
    }
  }

  async nodeLease(
    cluster: string,
    node: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined> {
    const answer = await this.#connection.requestJson(
      {
        path: ['clusters', cluster, 'nodes', node, 'lease'],
        signal: withTimeout(options?.signal, LEASE_TIMEOUT_MS),
      },
      MAX_LEASE_BYTES,
    );
    return (answer.value as { object?: unknown }).object;
  }

  async nodeStats(
    cluster: string,
    node: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown> {
    const answer = await this.#connection.requestJson(
      {
        path: ['clusters', cluster, 'nodes', node, 'stats'],
        signal: withTimeout(options?.signal, TIMEOUT_MS),
      },
      MAX_STATS_BYTES,
    );
    return answer.value;
  }
}
