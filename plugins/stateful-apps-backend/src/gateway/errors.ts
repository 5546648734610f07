import { isError, toError } from '@backstage/errors';
import {
  GATEWAY_HEADER,
  GatewayError,
  gatewayErrorOf,
} from '@stateful-apps/backstage-plugin-node';

/** The error of a request whose time was over; undefined for every other. */
function asTimeoutError(error: unknown): GatewayError | undefined {
  return isError(error) && error.name === 'TimeoutError'
    ? new GatewayError('timeout', 'The gateway did not answer in time.', {
        cause: error,
      })
    : undefined;
}

/** An answer that began and did not end. */
export function truncatedResponseError(error: unknown): GatewayError {
  if (error instanceof GatewayError) return error;
  return (
    asTimeoutError(error) ??
    new GatewayError(
      'unreachable',
      'The connection to the API server broke off.',
      { cause: error },
    )
  );
}

/** A request that the gateway did not answer at all; `isLong` if it may take minutes to send. */
export function gatewayUnreachableError(
  error: unknown,
  isLong: boolean,
): GatewayError {
  const { cause, message } = toError(error);
  const detail = isError(cause) ? cause.message : message;
  // Its 408 is often lost with the connection.
  const limit = isLong
    ? ', and that its backend.server.requestTimeout is long enough for the data'
    : '';
  return (
    asTimeoutError(error) ??
    new GatewayError(
      'gateway-missing',
      `plugin-kubernetes cannot be reached (${detail}); check that its backend runs and that discovery knows its address${limit}.`,
      { cause: error },
    )
  );
}

/** An answer of the gateway that is not what the protocol says. */
export function malformedResponseError(what: string): GatewayError {
  return new GatewayError(
    'malformed',
    `The gateway ${what}; check that it runs the same version as this backend.`,
  );
}

const NEXT_STEP =
  "Add @stateful-apps/backstage-plugin-kubernetes-backend-module to the backend that runs plugin-kubernetes, with a 'kubernetes' section in its configuration; where another module has plugin-kubernetes' router slot, mount createGatewayRouter from there.";

/** What an answer says that is not the gateway's success; `body` is its text, as far as it was read. */
export function toGatewayError(response: Response, body: string): GatewayError {
  const { status, headers } = response;
  const parsed = parseObject(body);
  if (headers.has(GATEWAY_HEADER)) {
    const { message = 'no reason given' } = parseObject(parsed.error);
    return (
      gatewayErrorOf(parsed.error) ??
      new GatewayError(
        'gateway-missing',
        `The gateway refuses this backend (${status}: ${message}); check that both run the same version and trust each other's plugin tokens.`,
      )
    );
  }
  if (status === 429) {
    const seconds = Number(headers.get('retry-after') ?? NaN);
    return new GatewayError(
      'throttled',
      'Backstage limits the rate of requests to plugin-kubernetes; raise backend.rateLimit for it.',
      { retryAfterMs: Number.isFinite(seconds) ? seconds * 1000 : undefined },
    );
  }
  if (status === 408) {
    return new GatewayError(
      'timeout',
      'The backend that runs plugin-kubernetes ended a request that took too long to send (408); raise its backend.server.requestTimeout.',
    );
  }
  if (status >= 502 && status <= 504) {
    return new GatewayError(
      'gateway-missing',
      `plugin-kubernetes is not ready (${status}); if this lasts, look at its log.`,
    );
  }
  return new GatewayError(
    'gateway-missing',
    `plugin-kubernetes has no gateway for stateful apps (${status}). ${NEXT_STEP}`,
  );
}

/** The object that a JSON text or value is; one without fields where it is none. */
function parseObject(value: unknown): Record<string, unknown> {
  if (typeof value === 'string') {
    try {
      return parseObject(JSON.parse(value));
    } catch {
      return {};
    }
  }
  return typeof value === 'object' && value
    ? (value as Record<string, unknown>)
    : {};
}
