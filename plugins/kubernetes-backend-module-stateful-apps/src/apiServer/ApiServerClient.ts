import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import {
  GatewayError,
  retryThrottled,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import http, { IncomingMessage } from 'node:http';
import https from 'node:https';
import { ClusterSettings } from '../config/clusterSettings';
import { CredentialSource, CredentialUse } from '../config/CredentialSource';
import { Connection, connectionTo } from './connection';
import { errorFromResponse } from './errors';
import { exchange, RequestBody, unreachableError } from './exchange';
import { buildUrl } from './paths';
import { Throttle } from './Throttle';

/**
 * Longer than the longest probe interval of 60 s, so that probes reuse their
 * connections, and shorter than the API server's own 90 s.
 */
const IDLE_MS = 75_000;

/** Leaves a request half of its time limit. */
const MAX_THROTTLED_MS = 20_000;

/**
 * One keep-alive agent per cluster and credential use, because each may have
 * its own certificates. An agent is replaced when its address or certificates
 * change.
 */
class AgentPool {
  readonly #agents = new Map<string, { key: string; agent: http.Agent }>();

  get(name: string, { url, tls }: Connection): http.Agent {
    const key = createHash('sha256')
      .update(JSON.stringify([url, tls]))
      .digest('hex');
    const known = this.#agents.get(name);
    if (known?.key === key) return known.agent;
    // Close the connections that were opened with the old certificates.
    known?.agent.destroy();
    const options = { keepAlive: true, timeout: IDLE_MS };
    const agent = url.startsWith('https:')
      ? new https.Agent({ ...options, ...tls })
      : new http.Agent(options);
    this.#agents.set(name, { key, agent });
    return agent;
  }

  close(): void {
    for (const { agent } of this.#agents.values()) agent.destroy();
    this.#agents.clear();
  }
}

/** One request to an API server. */
export interface UpstreamRequest {
  /** Default: `GET`. */
  method?: 'GET' | 'PUT' | 'PATCH' | 'DELETE' | 'POST';
  cluster: ClusterDetails;
  settings: ClusterSettings;
  use: CredentialUse;
  /** Path below the cluster's url. The caller validates each segment. */
  segments: readonly string[];
  query?: Readonly<Record<string, string | undefined>>;
  headers: Readonly<Record<string, string>>;
  /** The content type is in `headers`. */
  body?: RequestBody;
  /**
   * Omits the API server's error messages, which may quote a Secret's values.
   */
  isSecret?: boolean;
  /** A POST that stores nothing, and so can use a pooled connection. */
  isReview?: boolean;
  /** A list or watch, for which the backend itself waits for `Retry-After`. */
  isBackedOff?: boolean;
  /** Set if a 429 is the answer, and no reason to send the request again. */
  isSentOnce?: boolean;
  /** Gets the `Date` header of a successful response. */
  onDate?: (date: string | undefined) => void;
  /** Timeout for the response headers. */
  headTimeoutMs: number;
  /** Aborts the request and its response at any stage. */
  signal: AbortSignal;
}

/** Sends requests to API servers; follows no redirects. */
export class ApiServerClient {
  readonly #agents = new AgentPool();
  readonly #throttle = new Throttle();

  constructor(private readonly credentials: CredentialSource) {}

  /** Passes a successful response to `take`, and throws for any other. */
  request<T>(
    request: UpstreamRequest,
    take: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    const send = () =>
      this.exchange(request, async response => {
        if (!isSuccess(response))
          throw await errorFromResponse(response, request);
        request.onDate?.(response.headers.date);
        return take(response);
      });
    const { use, body = '', signal } = request;
    // A creation or repair must not stop halfway. Watches and probes have their own backoff.
    const isRetried =
      (use === 'create' || use === 'repair') && typeof body === 'string';
    if (!isRetried || request.isSentOnce) return send();
    return retryThrottled(send, {
      delayOf: error =>
        error instanceof GatewayError && error.reason === 'throttled'
          ? error.retryAfterMs
          : undefined,
      maxWaitMs: MAX_THROTTLED_MS,
      signal,
    });
  }

  /**
   * Passes any response to `take`. Retries on `unauthorized`, as `connected`
   * does.
   */
  exchange<T>(
    request: UpstreamRequest,
    take: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    const send = () =>
      this.connected(request, async connection =>
        take(await this.#send(request, connection)),
      );
    const { method = 'GET', cluster, use, segments } = request;
    return method === 'GET' && !request.isBackedOff
      ? this.#throttle.run(JSON.stringify([cluster.name, use, segments]), send)
      : send();
  }

  /**
   * Runs `use` with a connection. On `unauthorized`, reloads the credential and
   * retries once, because its file or strategy may have a newer one. Throws
   * only {@link GatewayError}.
   */
  async connected<T>(
    target: Pick<UpstreamRequest, 'cluster' | 'settings' | 'use'>,
    use: (connection: Connection) => Promise<T>,
  ): Promise<T> {
    const once = async () => {
      try {
        return await use(await this.connect(target));
      } catch (error) {
        throw unreachableError(error, target.cluster);
      }
    };
    try {
      return await once();
    } catch (error) {
      if (!isUnauthorized(error)) throw error;
      this.credentials.forget(target.cluster, target.use);
      return once();
    }
  }

  /** Resolves the API server's address and the credential. */
  async connect({
    cluster,
    settings,
    use,
  }: Pick<
    UpstreamRequest,
    'cluster' | 'settings' | 'use'
  >): Promise<Connection> {
    return connectionTo(
      cluster,
      await this.credentials.get(cluster, settings, use),
    );
  }

  /** Closes the pooled connections, including those of running reads. */
  close(): void {
    this.#agents.close();
  }

  async #send(
    request: UpstreamRequest,
    connection: Connection,
  ): Promise<IncomingMessage> {
    const { method = 'GET', cluster, headers, signal } = request;
    const url = buildUrl(connection.url, request.segments, request.query);
    const options: https.RequestOptions = {
      method,
      headers: { ...headers, ...lengthOf(request), ...connection.headers },
      signal,
      // A write gets its own connection: a pooled one may close just as it is
      // reused, which would leave the outcome unknown.
      agent:
        (method === 'GET' || request.isReview === true) &&
        this.#agents.get(`${request.use} ${cluster.name}`, connection),
      // The agent has these options too, but `global-agent` replaces the agent.
      ...connection.tls,
    };
    const client = url.protocol === 'https:' ? https : http;
    return exchange(
      () => client.request(url, options),
      request.headTimeoutMs,
      request.body,
    );
  }
}

/**
 * Node sets no Content-Length on a DELETE, and the API server then ignores the
 * body.
 */
function lengthOf({ body }: UpstreamRequest): Record<string, number> {
  return typeof body === 'string' || body instanceof Uint8Array
    ? { 'content-length': Buffer.byteLength(body) }
    : {};
}

function isSuccess({ statusCode = 0 }: IncomingMessage): boolean {
  return statusCode >= 200 && statusCode < 300;
}

function isUnauthorized(error: unknown): boolean {
  return error instanceof GatewayError && error.reason === 'unauthorized';
}
