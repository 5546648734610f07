import { isTokenRejection } from '@stateful-apps/backstage-plugin-common/internal';
import {
  ContainerResult,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import http, { IncomingMessage } from 'node:http';
import { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import { ApiServerClient } from '../../apiServer/ApiServerClient';
import { readDecodedBody } from '../../apiServer/body';
import { exchange } from '../../apiServer/exchange';
import { requirePod } from '../../apiServer/objects';
import { buildUrl } from '../../apiServer/paths';
import {
  memberPaths,
  MemberProxyRequest,
  MemberProxyResponse,
} from '../../apiServer/podProxy';
import { ConsulAccess } from '../../config/consulAccess';
import { CredentialUse } from '../../config/CredentialSource';
import { resolveTextSetting, TextSetting } from '../../config/secretSetting';
import { ConsulApi, ConsulRequest } from '../api';
import { explainFailure } from './explainFailure';
import { openPodStream } from './PodStream';
import { anonymousRoute, Route, routeTo } from './routes';
import {
  requireSecureTransport,
  secureStream,
  TunnelAgent,
  TunnelRequestOptions,
} from './TunnelAgent';

/**
 * Timeout for opening a connection, independent of the request that waits for
 * it.
 */
const OPEN_TIMEOUT_MS = 10_000;

/** Replaces the token if a member echoes it. */
const HIDDEN = '<hidden>';

/** The API of one server. */
export interface TunnelTarget extends Omit<
  MemberProxyRequest,
  'app' | 'operation' | 'query' | 'maxBytes'
> {
  /** The Kubernetes credential that opens the port-forward. Default: `probe`. */
  use?: CredentialUse;
}

/** `encoding` is the accepted content encoding. Default: `identity`. */
type TunnelRequest = ConsulRequest & { encoding?: string };

/**
 * Sends requests with a token or client certificate, neither of which
 * `pods/proxy` passes on. It uses port-forward with end-to-end TLS, and
 * verifies the server before it sends anything.
 */
export class MemberTunnels {
  readonly #agent = new TunnelAgent();

  constructor(private readonly client: ApiServerClient) {}

  /**
   * Asks with the read token. A cluster that was recreated empty does not know
   * that token until a restore, so the `snapshotToken` stands in for it.
   * Throws nothing but {@link GatewayError}.
   */
  async ask(
    question: MemberProxyRequest,
    access: ConsulAccess,
  ): Promise<MemberProxyResponse> {
    // An emptied cluster rejects every token, even if the path requires none.
    if (question.operation === 'consul-ca-roots')
      return this.#request(question, access, undefined);
    const { token, snapshotToken } = access;
    const answer = await this.#request(
      question,
      access,
      token ?? snapshotToken,
    );
    if (!token || !snapshotToken || !isUnknownToken(answer)) return answer;
    const retried = await this.#request(question, access, snapshotToken);
    return isUnknownToken(retried) ? answer : retried;
  }

  async #request(
    question: MemberProxyRequest,
    access: ConsulAccess,
    tokenSetting: TextSetting | undefined,
  ): Promise<MemberProxyResponse> {
    const token = tokenSetting && (await resolveTextSetting(tokenSetting));
    const { segments: path, query } = memberPaths[question.operation];
    const as = { access, token, agent: this.#agent };
    const request = { path, query, encoding: 'gzip' };
    return this.#exchange(question, as, request, async response => {
      const body = await readDecodedBody(response, question.maxBytes);
      return {
        status: response.statusCode ?? 0,
        contentType: response.headers['content-type'],
        body: token ? withoutToken(body, token) : body,
        ...(response.statusCode === 403 &&
          tokenSetting?.at.startsWith('Secret ') && {
            tokenSecret: tokenSetting.at,
          }),
      };
    });
  }

  /**
   * Runs `use` against Consul's API with the given token, on connections of its
   * own: a pooled one may close just as it is reused, which would leave the
   * outcome of a write unknown. The token is masked in errors.
   */
  async use<T>(
    end: TunnelTarget,
    access: ConsulAccess,
    tokenSetting: TextSetting | undefined,
    use: (api: ConsulApi, token: string | undefined) => Promise<T>,
  ): Promise<T> {
    const token = tokenSetting && (await resolveTextSetting(tokenSetting));
    const agent = new TunnelAgent();
    const as = { access, token, agent };
    try {
      return await use(
        ({ path, ...request }, take) =>
          this.#exchange(end, as, { ...request, path: ['v1', ...path] }, take),
        token,
      );
    } catch (error) {
      if (token && error instanceof GatewayError) {
        const message = error.message.replaceAll(token, HIDDEN);
        if (message !== error.message) {
          throw new GatewayError(error.reason, message);
        }
      }
      throw error;
    } finally {
      agent.destroy();
    }
  }

  /** Like `use`, for a command: the token is masked in its output too. */
  run(
    end: TunnelTarget,
    access: ConsulAccess,
    tokenSetting: TextSetting | undefined,
    command: (api: ConsulApi, token?: string) => Promise<ContainerResult>,
  ): Promise<ContainerResult> {
    return this.use(end, access, tokenSetting, async (api, token) => {
      const { exitCode, stdout, stderr } = await command(api, token);
      const hide = (text: string) =>
        token ? text.replaceAll(token, HIDDEN) : text;
      return { exitCode, stdout: hide(stdout), stderr: hide(stderr) };
    });
  }

  /**
   * Sends what `pods/proxy` would send, without a token or client certificate.
   * A write gets its own connection, as in `use`.
   */
  async forward<T>(
    end: TunnelTarget,
    request: TunnelRequest,
    take: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    const isRead = (request.method ?? 'GET') === 'GET';
    const agent = isRead ? this.#agent : new TunnelAgent();
    try {
      return await this.#exchange(end, { agent }, request, take);
    } finally {
      if (!isRead) agent.destroy();
    }
  }

  /** Responds with `notAfter` and `fingerprint` of the port's certificate. Nothing is sent after the handshake. */
  async readCertificate(end: TunnelTarget): Promise<MemberProxyResponse> {
    // Consul's RPC port refuses a handshake that offers HTTP.
    const identity = {
      serverName: end.pod,
      skipVerify: true,
      ALPNProtocols: [],
    };
    const route = { ...anonymousRoute(end), identity };
    const read = this.#open(end, route).then(socket => {
      const { valid_to: notAfter, fingerprint256: fingerprint } = (
        socket as TLSSocket
      ).getPeerCertificate();
      socket.destroy();
      const body = JSON.stringify({ notAfter, fingerprint });
      return { status: 200, body: Buffer.from(body) };
    });
    return beforeAbort(end.signal, read);
  }

  async #exchange<T>(
    end: TunnelTarget,
    as: { agent: TunnelAgent } & (
      | { access: ConsulAccess; token?: string }
      | { access?: undefined; token?: undefined }
    ),
    { method = 'GET', path, query, body, encoding }: TunnelRequest,
    take: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    const route = as.access
      ? await routeTo(end, as.access)
      : anonymousRoute(end);
    const options: TunnelRequestOptions = {
      method,
      agent: as.agent,
      headers: {
        accept: '*/*',
        'accept-encoding': encoding ?? 'identity',
        ...(as.token && { 'x-consul-token': as.token }),
        ...((typeof body === 'string' || body instanceof Uint8Array) && {
          'content-length': Buffer.byteLength(body),
        }),
      },
      signal: end.signal,
      tunnel: {
        key: keyOf(end, route),
        open: () => this.#open(end, route),
      },
    };
    // Not `http.request`: behind a corporate proxy, `global-agent` replaces
    // that function and would send the token to the proxy.
    const open = () => {
      const url = buildUrl(`http://${route.serverName}`, path, query);
      return new http.ClientRequest({ ...urlToHttpOptions(url), ...options });
    };
    try {
      const response = await beforeAbort(
        end.signal,
        // Only a backstop: the signal aborts the request earlier.
        exchange(open, 2 * OPEN_TIMEOUT_MS + end.timeoutMs, body),
      );
      return await take(response);
    } catch (error) {
      throw explainFailure(error, route);
    }
  }

  close(): void {
    this.#agent.destroy();
  }

  #open(question: TunnelTarget, route: Route): Promise<Duplex> {
    const { cluster, settings, namespace, pod, use = 'probe' } = question;
    const target = { cluster, settings, use };
    return this.client.connected(target, async connection => {
      if (!route.identity && !route.isAnonymous)
        requireSecureTransport(connection, route);
      const stream = await openPodStream(
        connection,
        { cluster, namespace, pod, port: route.port, use },
        OPEN_TIMEOUT_MS,
      );
      const timer = setTimeout(
        () =>
          stream.destroy(
            new GatewayError(
              'timeout',
              `The TLS handshake with ${pod} timed out.`,
            ),
          ),
        OPEN_TIMEOUT_MS,
      );
      try {
        // Check the UID after connecting: if the pod is replaced later, the
        // connection breaks with it.
        const { spec, status } = await requirePod(
          this.client,
          {
            ...target,
            headTimeoutMs: OPEN_TIMEOUT_MS,
            signal: AbortSignal.timeout(OPEN_TIMEOUT_MS),
          },
          question,
        );
        // Such a port-forward ends on the node's loopback, where anything may
        // listen. The reason lets a route return to the proxy.
        if (route.isAnonymous && spec.hostNetwork) {
          throw new GatewayError(
            'unreachable',
            `${pod} uses the host network, so port-forward cannot replace pods/proxy. Allow the API server to reach port ${route.port}.`,
          );
        }
        if (stream.errored) throw stream.errored;
        if (!route.identity) return stream;
        const secured = await secureStream(stream, route.identity);
        // No request listens for errors while the pod is being confirmed.
        secured.on('error', () => {});
        // The handshake comes first, because it proves that the server has started.
        await route.confirmPod?.(status.containerStatuses);
        if (secured.destroyed) throw secured.errored ?? new Error('closed');
        return secured;
      } catch (error) {
        stream.destroy();
        throw explainFailure(error, route);
      } finally {
        clearTimeout(timer);
      }
    });
  }
}

function isUnknownToken({ status, body }: MemberProxyResponse): boolean {
  return status >= 400 && isTokenRejection(body.toString());
}

/** Connections that were opened with different checks or credentials are never shared. */
function keyOf(
  { cluster, namespace, uid, use = 'probe' }: TunnelTarget,
  route: Route,
): string {
  const identity = createHash('sha256')
    .update(
      JSON.stringify([route.identity, route.isAnonymous, route.confirmed, use]),
    )
    .digest('hex');
  return `${cluster.name} ${namespace} ${uid} ${route.port} ${identity}`;
}

/** A request that has no connection yet ignores its signal. */
function beforeAbort<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal.reason);
    signal.addEventListener('abort', onAbort, { once: true });
    if (signal.aborted) onAbort();
    work.then(resolve, reject).finally(() => {
      signal.removeEventListener('abort', onAbort);
    });
  });
}

/** Masks the token in a member's response. */
function withoutToken(body: Buffer, token: string): Buffer {
  return body.includes(token)
    ? Buffer.from(body.toString('utf8').replaceAll(token, HIDDEN))
    : body;
}
