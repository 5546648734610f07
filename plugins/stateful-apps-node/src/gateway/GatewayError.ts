/**
 * What kept the gateway from answering.
 *
 * - `unauthorized`: the API server rejects the credential (401).
 * - `forbidden`: the credential lacks a right (403).
 * - `not-found`: no such object or pod (404); of a deletion only where the API server names the object.
 * - `gone`: the resource version is too old (410).
 * - `throttled`: 429; `retryAfterMs` tells when to come back.
 * - `timeout`, `too-large`: limits of the request.
 * - `unreachable`: no connection to the API server, or it broke, or somebody else answers a deletion in its place.
 * - `untrusted`: a member does not prove who it is, or the way to it or to the API server is not safe for a token (no status).
 * - `gateway-missing`: the gateway module is not installed or not reachable.
 * - `unreadable`: there is no cluster of this name, or more than one, or it has no credential of the server's own.
 * - `server-error`: 5xx of the API server.
 * - `conflict`: fields belong to another manager, or the object is not the one that was meant (409).
 * - `invalid`: the API server does not take the object (400, 422), or a container not what it was given.
 * - `malformed`: an answer that cannot be read.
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
  /** HTTP status of the API server, where there was one. */
  readonly status?: number;
  readonly retryAfterMs?: number;

  constructor(
    reason: GatewayErrorReason,
    message: string,
    options?: { status?: number; retryAfterMs?: number; cause?: unknown },
  ) {
    super(message, { cause: options?.cause });
    this.name = 'GatewayError';
    this.reason = reason;
    this.status = options?.status;
    this.retryAfterMs = options?.retryAfterMs;
  }
}

/** Failures after which a write may have been done all the same. */
const REASONS: ReadonlySet<GatewayErrorReason> = new Set([
  'timeout',
  'unreachable',
  'gateway-missing',
  'server-error',
  'malformed',
  'too-large',
]);

/** What is raised before a byte of the request is sent. */
const NOT_SENT =
  /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|UND_ERR_CONNECT_TIMEOUT)$|CERT|SELF_SIGNED|ALTNAME|UNABLE_TO_(GET|VERIFY)/;

/**
 * Says of a failed write that it may have been done, where that is so. No
 * write is sent twice: whoever asked has to look first.
 *
 * @internal
 */
export function outcomeUnknown(error: GatewayError): GatewayError {
  if (!REASONS.has(error.reason) || NOT_SENT.test(codeOf(error.cause))) {
    return error;
  }
  return new GatewayError(
    error.reason,
    `${error.message.replace(
      /[.]?$/,
      '.',
    )} Whether it was done all the same is not known; look before you try again.`,
    {
      status: error.status,
      retryAfterMs: error.retryAfterMs,
      cause: error.cause,
    },
  );
}

/** The code of an error, or of the error below it: `fetch` wraps them. */
function codeOf(error: unknown): string {
  if (typeof error !== 'object' || !error) return '';
  if ('code' in error && typeof error.code === 'string') return error.code;
  return 'cause' in error ? codeOf(error.cause) : '';
}
