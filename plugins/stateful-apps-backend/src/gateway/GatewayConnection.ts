import { AuthService, DiscoveryService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import {
  GATEWAY_HEADER,
  GATEWAY_PATH,
  GatewayError,
  KEEP_ALIVE_HEADER,
  outcomeUnknown,
} from '@stateful-apps/backstage-plugin-node';
import { ReadableStream } from 'node:stream/web';
import {
  gatewayUnreachableError,
  malformedResponseError,
  toGatewayError,
  truncatedResponseError,
} from './errors';
import { readHead } from './readHead';
import { readBytes } from './streams';

/** A signal that aborts with `signal` or after the timeout. */
export function withTimeout(
  signal: AbortSignal | undefined,
  timeoutMs: number,
): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs);
  return signal ? AbortSignal.any([signal, timeout]) : timeout;
}

const MAX_ERROR_BYTES = 64 * 1024;

/**
 * How long a plugin token, which is valid for an hour, is reused. A token per
 * request would take thirty signatures a second while ten Consul clusters
 * change.
 */
const TOKEN_MS = 60_000;

/** One request to the gateway. */
export interface GatewayCall {
  /** Default: `GET`. */
  method?: 'GET' | 'PUT' | 'PATCH' | 'DELETE' | 'POST';
  /** Segments below the gateway's path, not encoded. */
  path: string[];
  query?: Record<string, string | number | boolean | undefined>;
  /** Sent as JSON. */
  body?: object;
  /** A streamed body, instead of JSON. */
  content?: AsyncIterable<Uint8Array>;
  signal: AbortSignal;
}

/**
 * Sends HTTP requests to the gateway with the plugin's own credentials, never a
 * user's.
 */
export class GatewayConnection {
  readonly #discovery: DiscoveryService;
  readonly #auth: AuthService;
  #token?: { text: Promise<string>; until: number };

  private constructor(discovery: DiscoveryService, auth: AuthService) {
    this.#discovery = discovery;
    this.#auth = auth;
  }

  static create(options: {
    discovery: DiscoveryService;
    auth: AuthService;
  }): GatewayConnection {
    return new GatewayConnection(options.discovery, options.auth);
  }

  /** The JSON object of a successful response. */
  async requestObject(
    call: GatewayCall,
    maxBytes: number,
  ): Promise<Record<string, unknown>> {
    const { value } = await this.requestJson(call, maxBytes);
    if (typeof value !== 'object' || !value) {
      throw malformedResponseError('returned no JSON object');
    }
    return value as Record<string, unknown>;
  }

  /** The JSON and size of a successful response of at most `maxBytes`. */
  async requestJson(
    call: GatewayCall,
    maxBytes: number,
  ): Promise<{ value: unknown; bytes: number }> {
    const response = await this.request(call);
    try {
      const body = await readBytes(response, maxBytes);
      return { value: parseJson(body), bytes: body.length };
    } catch (error) {
      throw afterSending(call, truncatedResponseError(error));
    }
  }

  /**
   * A successful response. Only GET requests are retried after a connection
   * reset.
   */
  async request(call: GatewayCall): Promise<Response> {
    const { method = 'GET', body, content, signal } = call;
    const url = await this.#url(call);
    const token = await this.#getToken();
    const init: RequestInit & { duplex: 'half' } = {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        ...(body && { 'content-type': 'application/json' }),
        ...(content && { 'content-type': 'application/octet-stream' }),
      },
      body: content
        ? (ReadableStream.from(content) as BodyInit)
        : body && JSON.stringify(body),
      // fetch requires this for a streamed body.
      duplex: 'half',
      // In any other mode, fetch keeps a copy of the whole body for a redirect.
      ...(content
        ? { redirect: 'error', window: null }
        : { redirect: 'manual' }),
      signal,
    };
    const send = () => fetch(url, init);
    // An idle connection may be closed by the other side just as it is used again.
    const response = await send()
      .catch(error =>
        method === 'GET' && isReset(error) ? send() : Promise.reject(error),
      )
      .catch(error => {
        throw afterSending(
          call,
          gatewayUnreachableError(error, Boolean(content)),
        );
      });
    const isFromGateway = response.headers.has(GATEWAY_HEADER);
    if (response.ok && isFromGateway) {
      return response.headers.has(KEEP_ALIVE_HEADER)
        ? awaitOutcome(call, response)
        : response;
    }
    const errorBody = await readBytes(response, MAX_ERROR_BYTES).catch(() =>
      Buffer.alloc(0),
    );
    const failure = toGatewayError(response, errorBody.toString('utf8'));
    throw isFromGateway || response.status < 500
      ? failure
      : afterSending(call, failure);
  }

  #getToken(): Promise<string> {
    const now = performance.now();
    if (!this.#token || this.#token.until < now) {
      const text = this.#makeToken();
      this.#token = { text, until: now + TOKEN_MS };
      text.catch(() => {
        this.#token = undefined;
      });
    }
    return this.#token.text;
  }

  async #makeToken(): Promise<string> {
    const { token } = await this.#auth.getPluginRequestToken({
      onBehalfOf: await this.#auth.getOwnServiceCredentials(),
      targetPluginId: 'kubernetes',
    });
    return token;
  }

  async #url({ path, query = {} }: GatewayCall): Promise<string> {
    const base = await this.#discovery.getBaseUrl('kubernetes');
    const parameters = new URLSearchParams();
    for (const [name, value] of Object.entries(query)) {
      if (value !== undefined) parameters.set(name, String(value));
    }
    const segments = path.map(encodeURIComponent).join('/');
    return `${base}${GATEWAY_PATH}/${segments}?${parameters}`;
  }
}

/** Waits for the outcome of a response that began early, and returns its usual body. */
async function awaitOutcome(
  call: GatewayCall,
  { body }: Response,
): Promise<Response> {
  try {
    const { rest } = await readHead(body ?? []);
    return new Response(ReadableStream.from(rest) as BodyInit);
  } catch (error) {
    const failure = truncatedResponseError(error);
    // Only an interruption has a cause. What the gateway reports is complete.
    throw failure.cause ? afterSending(call, failure) : failure;
  }
}

function parseJson(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString('utf8'));
  } catch {
    // The parser's error quotes its input, which may be a Secret.
    throw new GatewayError(
      'malformed',
      'The response is not JSON. Check for a proxy that alters responses between the API server and this backend.',
    );
  }
}

/**
 * Handles a failure that the gateway did not report itself: the outcome of a
 * write is then unknown. POST requests write nothing.
 */
function afterSending(
  { method = 'GET' }: GatewayCall,
  failure: GatewayError,
): GatewayError {
  return method === 'GET' || method === 'POST'
    ? failure
    : outcomeUnknown(failure);
}

function isReset(error: unknown): boolean {
  const { code } = (toError(error).cause ?? {}) as { code?: unknown };
  return code === 'ECONNRESET' || code === 'UND_ERR_SOCKET';
}
