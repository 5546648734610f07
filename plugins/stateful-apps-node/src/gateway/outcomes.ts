import { MemberOutcome } from './Gateway';
import { GatewayError, GatewayErrorReason } from './GatewayError';
import { GatewayErrorBody } from './protocol';

/** The response body for a failure. `gatewayErrorOf` parses it. @internal */
export function gatewayErrorBody(failure: GatewayError): GatewayErrorBody {
  const { reason, message, status, retryAfterMs, isForwardDenied } = failure;
  return { error: { reason, message, status, retryAfterMs, isForwardDenied } };
}

const REASONS: Readonly<Record<GatewayErrorReason, true>> = {
  unauthorized: true,
  forbidden: true,
  'not-found': true,
  gone: true,
  throttled: true,
  timeout: true,
  'too-large': true,
  unreachable: true,
  untrusted: true,
  'gateway-missing': true,
  unreadable: true,
  'server-error': true,
  conflict: true,
  invalid: true,
  malformed: true,
};

/** Parses the `error` of a `GatewayErrorBody`; `undefined` for any other value. @internal */
export function gatewayErrorOf(error: unknown): GatewayError | undefined {
  if (typeof error !== 'object' || !error) return undefined;
  const { reason, message, status, retryAfterMs, isForwardDenied } =
    error as Record<string, unknown>;
  return isReason(reason)
    ? new GatewayError(reason, String(message ?? ''), {
        status: numberOrUndefined(status),
        retryAfterMs: numberOrUndefined(retryAfterMs),
        ...(isForwardDenied === true && { isForwardDenied }),
      })
    : undefined;
}

function isReason(value: unknown): value is GatewayErrorReason {
  return typeof value === 'string' && Object.hasOwn(REASONS, value);
}

function numberOrUndefined(value: unknown): number | undefined {
  return typeof value === 'number' ? value : undefined;
}

/**
 * Serializes outcomes: one JSON line with each outcome's status, content type
 * and size, or its error, followed by the concatenated response bodies.
 * `unpackOutcomes` parses the result.
 *
 * @internal
 */
export function packOutcomes(outcomes: readonly MemberOutcome[]): Uint8Array {
  const bodies: Uint8Array[] = [];
  const heads = outcomes.map(outcome => {
    if (outcome instanceof GatewayError) return gatewayErrorBody(outcome);
    const { status, contentType, tokenSecret, body } = outcome;
    bodies.push(body);
    return { status, contentType, tokenSecret, bytes: body.length };
  });
  return Buffer.concat([Buffer.from(`${JSON.stringify(heads)}\n`), ...bodies]);
}

const LINE_END = 10;

/** Reverses `packOutcomes`. Throws `malformed` unless there are `count` complete outcomes. @internal */
export function unpackOutcomes(
  packed: Uint8Array,
  count: number,
): MemberOutcome[] {
  const start = packed.indexOf(LINE_END) + 1;
  const heads = parseList(packed.subarray(0, start));
  let end = start;
  const outcomes = heads.map((head): MemberOutcome => {
    const failure = gatewayErrorOf(head?.error);
    if (failure) return failure;
    const { status, contentType, tokenSecret, bytes } = head ?? {};
    if (typeof status !== 'number' || !isSize(bytes)) throw malformed();
    const body = packed.subarray(end, (end += bytes));
    return {
      status,
      contentType: typeof contentType === 'string' ? contentType : undefined,
      ...(typeof tokenSecret === 'string' && { tokenSecret }),
      body,
    };
  });
  if (outcomes.length !== count || end !== packed.length) throw malformed();
  return outcomes;
}

function parseList(line: Uint8Array): Array<Record<string, unknown> | null> {
  try {
    const list = JSON.parse(Buffer.from(line).toString('utf8'));
    if (Array.isArray(list)) return list;
  } catch {
    // Reported below, like any other malformed input.
  }
  throw malformed();
}

function isSize(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0;
}

function malformed(): GatewayError {
  return new GatewayError(
    'malformed',
    'The gateway response has an unexpected format. Check that the gateway module and this backend have the same version.',
  );
}
