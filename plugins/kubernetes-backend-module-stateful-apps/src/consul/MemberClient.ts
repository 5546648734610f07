import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ApiServerClient, UpstreamRequest } from '../apiServer/ApiServerClient';
import { readDecodedBody } from '../apiServer/body';
import {
  encodingOf,
  MemberProxyRequest,
  MemberProxyResponse,
  requestMember,
  requestOf,
} from '../apiServer/podProxy';
import {
  isConnectionRefused,
  mayBeBlocked,
  Ping,
  PodRoute,
  Transport,
} from '../apiServer/PodRoute';
import { ConsulApi, proxiedConsul } from './api';
import { MemberTunnels, TunnelTarget } from './tunnel/MemberTunnels';

/** The route to a pod is forgotten after this long without a request. */
const UNUSED_MS = 30 * 60_000;

type Member = Pick<
  MemberProxyRequest,
  'namespace' | 'pod' | 'uid' | 'scheme' | 'port'
>;

/**
 * Sends requests that carry no token to members: through `pods/proxy`, or
 * through port-forward if the API server cannot reach the pod's port.
 */
export class MemberClient {
  readonly #routes = new Map<string, { route: PodRoute; usedAt: number }>();
  /** Namespaces and ports whose last check chose port-forward. New pods start with it. */
  readonly #forwarded = new Set<string>();
  #prunedAt = Date.now();

  constructor(
    private readonly client: ApiServerClient,
    private readonly tunnels: MemberTunnels,
  ) {}

  /** Sends one probe request. Throws nothing but {@link GatewayError}. */
  async ask(question: MemberProxyRequest): Promise<MemberProxyResponse> {
    const route = this.#routeTo(question);
    const operation =
      question.operation === 'web-page' ? 'web-page' : 'consul-status-leader';
    try {
      return await route.read({
        send: (transport, signal) =>
          this.#ask(transport, { ...question, signal }),
        ping: (transport, signal) =>
          this.#ask(transport, { ...question, operation, signal }),
        signal: question.signal,
        isProbe: true,
        slackMs: question.slackMs ?? 0,
        isRefusalFinal: operation === 'web-page',
      });
    } catch (error) {
      throw withHint(
        error,
        route,
        'The request used pods/proxy; port-forward is not permitted.',
      );
    }
  }

  /** Consul's API on one pod, for repairs and backups. */
  consul(
    upstream: Omit<UpstreamRequest, 'segments' | 'headers'>,
    member: Member,
  ): ConsulApi {
    // The repair ServiceAccount has no port-forward permission. As for requests
    // with a token, the probe ServiceAccount opens the connection.
    const use = upstream.use === 'backup' ? 'backup' : 'probe';
    const timeoutMs = upstream.headTimeoutMs;
    const end: TunnelTarget = { ...member, ...upstream, use, timeoutMs };
    const apiOf = (transport: Transport, signal: AbortSignal): ConsulApi =>
      transport === 'proxy'
        ? proxiedConsul(this.client, { ...upstream, signal }, member)
        : (request, take) =>
            this.tunnels.forward(
              { ...end, signal },
              { ...request, path: ['v1', ...request.path] },
              take,
            );
    const ping: Ping = (transport, signal) =>
      apiOf(transport, signal)({ path: ['status', 'leader'] }, async response =>
        response.destroy(),
      );
    return async (request, take) => {
      const route = this.#routeTo(end);
      const { signal } = upstream;
      try {
        if ((request.method ?? 'GET') !== 'GET') {
          const transport = await route.forWrite(ping, signal);
          return await apiOf(transport, signal)(request, take);
        }
        return await route.read({
          send: (transport, until, onResponse) =>
            apiOf(transport, until)(request, response => {
              onResponse();
              return take(response);
            }),
          ping,
          signal,
        });
      } catch (error) {
        throw withHint(
          error,
          route,
          `If ${member.pod} is running, pods/proxy is blocked. Allow the API server to reach port ${member.port}, or allow pods/portforward in namespace ${member.namespace}. ${grantFix(
            use === 'backup' ? 'backup-forward' : 'probe-connect',
            {
              namespace: member.namespace,
            },
          )}.`,
        );
      }
    };
  }

  #ask(
    transport: Transport,
    question: MemberProxyRequest,
  ): Promise<MemberProxyResponse> {
    if (transport === 'proxy') return requestMember(this.client, question);
    return this.tunnels.forward(
      question,
      { ...requestOf(question), encoding: encodingOf(question) },
      async response => ({
        status: response.statusCode ?? 0,
        contentType: response.headers['content-type'],
        body: await readDecodedBody(response, question.maxBytes),
      }),
    );
  }

  #routeTo(end: TunnelTarget): PodRoute {
    const { cluster, namespace, uid, scheme, port, use = 'probe' } = end;
    const group = JSON.stringify([cluster.name, use, namespace, scheme, port]);
    const key = `${group} ${uid}`;
    const route =
      this.#routes.get(key)?.route ??
      new PodRoute(
        this.#forwarded.has(group) ? 'port-forward' : 'proxy',
        transport => {
          if (transport === 'proxy') this.#forwarded.delete(group);
          else this.#forwarded.add(group);
        },
      );
    this.#routes.set(key, { route, usedAt: Date.now() });
    this.#prune();
    return route;
  }

  #prune(): void {
    const limit = Date.now() - UNUSED_MS;
    if (this.#prunedAt > limit) return;
    this.#prunedAt = Date.now();
    for (const [key, { usedAt }] of this.#routes) {
      if (usedAt < limit) this.#routes.delete(key);
    }
  }
}

/** Adds `hint` if the proxy may be blocked and port-forward could not be tried. */
function withHint(error: unknown, route: PodRoute, hint: string): unknown {
  if (!route.isForwardDenied || !mayBeBlocked(error, 'proxy')) return error;
  // A refused connection almost always means that the server is down.
  if (isConnectionRefused(error)) return error;
  const { reason, status, cause } = error;
  const message = `${error.message.replace(/[.]?$/, '.')} ${hint}`;
  return new GatewayError(reason, message, {
    status,
    cause,
    isForwardDenied: true,
  });
}
