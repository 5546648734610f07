import { MemberOutcome } from './Gateway';
import { GatewayError, GatewayErrorReason } from './GatewayError';
import { GatewayErrorBody } from './protocol';

/** What the gateway says of a failure; `gatewayErrorOf` reads it. @internal */
export function gatewayErrorBody(failure: GatewayError): GatewayErrorBody {
  const { reason, message, status, retryAfterMs } = failure;
  return { error: { reason, message, status, retryAfterMs } };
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

/** The failure that `error` of a `GatewayErrorBody` tells; undefined for everything else. @internal */
export function gatewayErrorOf(error: unknown): GatewayError | undefined {
  if (typeof error !== 'object' || !error) return undefined;
  const { reason, message, status, retryAfterMs } = error as Record<
    string,
    unknown
  >;
  return isReason(reason)
    ? new GatewayError(reason, String(message ?? ''), {
        status: numberOrUndefined(status),
        retryAfterMs: numberOrUndefined(retryAfterMs),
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
 * One line of JSON that tells of each outcome the status, the type and the
 * size, or the failure; behind it the answers' bodies as they are, one after the
 * other. `unpackOutcomes` reads it.
 *
 * @internal
 */
export function packOutcomes(outcomes: readonly MemberOutcome[]): Uint8Array {
  const bodies: Uint8Array[] = [];
  const heads = outcomes.map(outcome => {
    if (outcome instanceof GatewayError) return gatewayErrorBody(outcome);
    const { status, contentType, body } = outcome;
    bodies.push(body);
    return { status, contentType, bytes: body.length };
  });
  return Buffer.concat([Buffer.from(`${JSON.stringify(heads)}\n`), ...bodies]);
}

const LINE_END = 10;

/** What `packOutcomes` was given; throws `malformed` unless these are `count` whole outcomes. @internal */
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
    const { status, contentType, bytes } = head ?? {};
    if (typeof status !== 'number' || !isSize(bytes)) throw malformed();
    const body = packed.subarray(end, (end += bytes));
    return {
      status,
      contentType: typeof contentType === 'string' ? contentType : undefined,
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
    // Told below, as is every other form.
  }
  throw malformed();
}

function isSize(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0;
}

function malformed(): GatewayError {
  return new GatewayError(
    'malformed',
    'The gateway answers in another form; check that it runs the same version as this backend.',
  );
}
