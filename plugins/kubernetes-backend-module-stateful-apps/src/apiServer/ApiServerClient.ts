import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import http, { IncomingMessage } from 'node:http';
import https from 'node:https';
import { ClusterSettings } from '../config/clusterSettings';
import { CredentialSource, CredentialUse } from '../config/CredentialSource';
import { Connection, connectionTo } from './connection';
import { errorFromResponse } from './errors';
import { exchange, RequestBody, unreachableError } from './exchange';
import { buildUrl } from './paths';

/** Longer than the 10 s in which the servers of a watched app are asked again. */
const IDLE_MS = 15_000;

/** One keep-alive agent per cluster and use, as each may have certificates of its own; a new one when its address or certificates change. */
class AgentPool {
  readonly #agents = new Map<string, { key: string; agent: http.Agent }>();

  get(name: string, { url, tls }: Connection): http.Agent {
    const key = createHash('sha256')
      .update(JSON.stringify([url, tls]))
      .digest('hex');
    const known = this.#agents.get(name);
    if (known?.key === key) return known.agent;
    // What the old certificates opened ends with them.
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
  /** `GET` if left out. */
  method?: 'GET' | 'PUT' | 'PATCH' | 'DELETE' | 'POST';
  cluster: ClusterDetails;
  settings: ClusterSettings;
  use: CredentialUse;
  /** Path below the cluster's url, each segment checked by the caller. */
  segments: readonly string[];
  query?: Readonly<Record<string, string | undefined>>;
  headers: Readonly<Record<string, string>>;
  /** Its type is in the headers. */
  body?: RequestBody;
  /** Of Secrets: the API server's sentences are not passed on. */
  isSecret?: boolean;
  /** Milliseconds until the answer's head must be there. */
  headTimeoutMs: number;
  /** Ends the request and its answer, wherever they are. */
  signal: AbortSignal;
}

/** Sends requests to API servers; follows no redirects. */
export class ApiServerClient {
  readonly #agents = new AgentPool();

  constructor(private readonly credentials: CredentialSource) {}

  /** What `take` makes of a successful answer; every other is thrown. */
  request<T>(
    request: UpstreamRequest,
    take: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    return this.exchange(request, async response => {
      if (isSuccess(response)) return take(response);
      throw await errorFromResponse(response, request);
    });
  }

  /** What `take` makes of the answer; where it throws `unauthorized`, as in `connected`. */
  exchange<T>(
    request: UpstreamRequest,
    take: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    return this.connected(request, async connection =>
      take(await this.#send(request, connection)),
    );
  }

  /**
   * What `use` makes of a connection. If it throws `unauthorized`, the
   * credential is asked for anew, once: its file or the strategy may have a
   * newer one. Throws nothing but {@link GatewayError}.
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

  /** Where the API server is, and the credential for it. */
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

  /** Closes every idle connection and those of reads. */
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
      // A write gets a connection of its own: an idle one may be closed just as
      // it is used again, and then nobody knows whether it was done.
      agent:
        method === 'GET' &&
        this.#agents.get(`${request.use} ${cluster.name}`, connection),
      // The agent has them, too, but `global-agent` replaces it by its own.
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

/** Node gives a DELETE no length by itself, and the API server then takes it for one without a body. */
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
