import { MemberOutcome } from './Gateway';
import { GatewayError } from './GatewayError';
import { gatewayErrorOf } from './gatewayErrorOf';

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
