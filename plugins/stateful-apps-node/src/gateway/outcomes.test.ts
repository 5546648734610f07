import { GatewayError } from './GatewayError';
import { packOutcomes, unpackOutcomes } from './outcomes';

describe('packed outcomes', () => {
  const body = (text: string) => new Uint8Array(Buffer.from(text));
  const outcomes = [
    { status: 200, contentType: 'text/html', body: body('"one"\n[2]\n') },
    new GatewayError('throttled', 'Ünwilling.', {
      status: 429,
      retryAfterMs: 3000,
    }),
    { status: 500, contentType: undefined, body: new Uint8Array([0, 255, 10]) },
    { status: 204, contentType: undefined, body: body('') },
  ];
  const packed = packOutcomes(outcomes);

  it('preserve responses and errors', () => {
    const read = unpackOutcomes(packed, 4).map(outcome =>
      outcome instanceof GatewayError
        ? outcome
        : { ...outcome, body: new Uint8Array(outcome.body) },
    );
    expect(read).toEqual(outcomes);
    expect(read[1]).toMatchObject({ reason: 'throttled', retryAfterMs: 3000 });
  });

  it.each([
    ['fewer than requested', packed, 5],
    ['truncated', packed.subarray(0, -1), 4],
    ['longer than declared', Buffer.concat([packed, body('x')]), 4],
    ['not a list', body('{}\n'), 1],
    ['not JSON', body('<html>\n'), 1],
    ['nothing', body(''), 0],
    ['empty', body('[null]\n'), 1],
    ['of a negative size', body('[{"status":200,"bytes":-1}]\n'), 1],
    [
      'an error with an unknown reason',
      body('[{"error":{"reason":"x"}}]\n'),
      1,
    ],
  ])('are rejected if they are %s', (_, bytes, count) => {
    expect(() => unpackOutcomes(bytes, count)).toThrow(/unexpected format/);
  });
});
