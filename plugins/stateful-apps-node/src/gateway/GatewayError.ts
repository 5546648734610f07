/**
 * Why a gateway request failed.
 *
 * - `unauthorized`: the API server rejects the credential (401).
 * - `forbidden`: the credential lacks an RBAC permission (403).
 * - `not-found`: the object or pod does not exist (404). For a deletion, only if the API server's response names the object.
 * - `gone`: the resource version is too old (410).
 * - `throttled`: 429; retry after `retryAfterMs`.
 * - `timeout`, `too-large`: the request exceeded a limit.
 * - `unreachable`: the connection to the API server failed or broke, or a proxy answered a deletion in its place.
 * - `untrusted`: a member failed TLS verification, or the connection to it or to the API server is not safe for a token (no status).
 * - `gateway-missing`: the gateway module is not installed or not reachable.
 * - `unreadable`: the cluster name is unknown or ambiguous, or the cluster has no server-side credential.
 * - `server-error`: 5xx from the API server.
 * - `conflict`: another manager owns a field, or the object is not the expected one (409).
 * - `invalid`: the API server rejects the object (400, 422), or a container rejects its input.
 * - `malformed`: the response cannot be parsed.
 *
 * @public
 */
export type GatewayErrorReason =
  | 'unauthorized'
  | 'forbidden'
  | 'not-found'
  | 'gone'
  | 'throttled'
  | 'timeout'
  | 'too-large'
  | 'unreachable'
  | 'untrusted'
  | 'gateway-missing'
  | 'unreadable'
  | 'server-error'
  | 'conflict'
  | 'invalid'
  | 'malformed';

/** @public */
export class GatewayError extends Error {
  readonly reason: GatewayErrorReason;
  /** HTTP status from the API server, if it responded. */
  readonly status?: number;
  readonly retryAfterMs?: number;
  /** Set if `pods/proxy` failed, and RBAC denied the port-forward that replaces it. */
  readonly isForwardDenied?: boolean;

  constructor(
    reason: GatewayErrorReason,
    message: string,
    options?: {
      status?: number;
      retryAfterMs?: number;
      isForwardDenied?: boolean;
      cause?: unknown;
    },
  ) {
    super(message, { cause: options?.cause });
    this.name = 'GatewayError';
    this.reason = reason;
    this.status = options?.status;
    this.retryAfterMs = options?.retryAfterMs;
    this.isForwardDenied = options?.isForwardDenied;
  }
}

/** Failures after which a write may still have been applied. */
const REASONS: ReadonlySet<GatewayErrorReason> = new Set([
  'timeout',
  'unreachable',
  'gateway-missing',
  'server-error',
  'malformed',
  'too-large',
]);

/** Error codes that occur before any byte of the request is sent. */
const NOT_SENT =
  /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT)$|CERT|SELF_SIGNED|ALTNAME|UNABLE_TO_(GET|VERIFY)/;

/**
 * Adds a warning to the error of a write that may still have been applied.
 * Writes are never retried, so the caller must check first.
 *
 * @internal
 */
export function outcomeUnknown(error: GatewayError): GatewayError {
  if (!REASONS.has(error.reason) || NOT_SENT.test(codeOf(error.cause))) {
    return error;
  }
  return new GatewayError(
    error.reason,
    `${error.message.replace(/[.]?$/, '.')} The change may still have been applied. Check before you retry.`,
    {
      status: error.status,
      retryAfterMs: error.retryAfterMs,
      cause: error.cause,
    },
  );
}

/** The code of an error or of its cause, because `fetch` wraps errors. */
function codeOf(error: unknown): string {
  if (typeof error !== 'object' || !error) return '';
  if ('code' in error && typeof error.code === 'string') return error.code;
  return 'cause' in error ? codeOf(error.cause) : '';
}
