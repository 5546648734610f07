import { agreedGossip } from './gossip';
import { GossipObservation } from './roster';

const NOW = Date.parse('2026-11-22T10:00:00Z');
const OLD = '10.244.1.9';
const NEW = '10.244.1.12';

type Said = [
  by: number,
  status: GossipObservation['status'],
  address?: string,
  ageMs?: number,
];

/** What the servers say of consul-2, whose pod is at `NEW`. */
function of2(said: Said[], led: number[] = [0, 1, 2]) {
  const words = new Map<number, GossipObservation>();
  for (const [by, status, address = NEW, ageMs = 0] of said) {
    words.set(by, { status, address, at: NOW - ageMs });
  }
  return agreedGossip(words, { self: 2, podIP: NEW, led: new Set(led) });
}

describe('agreedGossip', () => {
  // A pod that is deleted gracefully leaves, is `left` after 5 s, and comes back under its name.
  it.each<[string, Said[], string]>([
    [
      'it begins to leave; one has heard of it',
      [
        [0, 'leaving'],
        [1, 'alive'],
        [2, 'leaving'],
      ],
      'leaving',
    ],
    [
      'nobody has heard of it but itself',
      [
        [0, 'alive'],
        [1, 'alive'],
        [2, 'leaving', NEW, 900],
      ],
      'leaving',
    ],
    [
      'it has left, and its server still answers',
      [
        [0, 'left'],
        [1, 'leaving'],
        [2, 'left'],
      ],
      'left',
    ],
    [
      'the pod is new, the others know the old one',
      [
        [0, 'left', OLD],
        [1, 'left', OLD],
        [2, 'alive'],
      ],
      'unknown',
    ],
    [
      'it is back for one of two',
      [
        [0, 'left', OLD],
        [1, 'alive'],
        [2, 'alive'],
      ],
      'alive',
    ],
    [
      'one still hears the old intent to leave',
      [
        [0, 'leaving', NEW, 1000],
        [1, 'alive', NEW, 1000],
        [2, 'alive'],
      ],
      'alive',
    ],
    [
      'all others still hear the old intent to leave',
      [
        [0, 'leaving', NEW, 1000],
        [1, 'leaving', NEW, 1000],
        [2, 'alive'],
      ],
      'alive',
    ],
    [
      'it has begun to leave since it was asked, and says so next',
      [
        [0, 'leaving'],
        [1, 'leaving'],
        [2, 'alive', NEW, 1000],
      ],
      'alive',
    ],
    [
      'it was killed and is back, and one never hears that it does not leave',
      [
        [0, 'leaving'],
        [1, 'alive', NEW, 20_000],
        [2, 'alive', NEW, 40_000],
      ],
      'alive',
    ],
  ])('graceful leave and rejoin: %s', (_, said, status) => {
    expect(of2(said).status).toBe(status);
  });

  it.each<[string, Said[], string, string | undefined]>([
    [
      'nobody has noticed yet',
      [
        [0, 'alive', OLD],
        [1, 'alive', OLD],
      ],
      'unknown',
      OLD,
    ],
    [
      'the others hold the old address for failed',
      [
        [0, 'failed', OLD],
        [1, 'failed', OLD],
        [2, 'alive'],
      ],
      'unknown',
      OLD,
    ],
    [
      'autopilot has removed the old one',
      [
        [0, 'left', OLD],
        [1, 'failed', OLD],
        [2, 'alive'],
      ],
      'unknown',
      OLD,
    ],
    [
      'the name is reclaimed',
      [
        [0, 'alive'],
        [1, 'alive'],
        [2, 'alive'],
      ],
      'alive',
      undefined,
    ],
  ])('force delete: %s', (_, said, status, knownAt) => {
    expect(of2(said)).toMatchObject({ status });
    expect(of2(said).knownAt).toBe(knownAt);
  });

  it.each<[string, Said[], string]>([
    [
      'one old word against two new ones',
      [
        [0, 'leaving', NEW, 101_000],
        [1, 'alive'],
        [3, 'alive'],
      ],
      'alive',
    ],
    [
      'two old words against a new one',
      [
        [0, 'alive', NEW, 58_000],
        [1, 'failed'],
        [3, 'alive', NEW, 60_000],
      ],
      'failed',
    ],
    [
      'words of one round',
      [
        [0, 'failed', NEW, 9_000],
        [1, 'alive', NEW, 1_000],
        [3, 'failed'],
      ],
      'failed',
    ],
    [
      'its own old word',
      [
        [0, 'left'],
        [1, 'left'],
        [2, 'alive', NEW, 60_000],
      ],
      'left',
    ],
  ])('newer words overtake older ones: %s', (name, said, status) => {
    const agreed = of2(said, [0, 1, 2, 3]);
    expect(agreed.status).toBe(status);
    // What is overtaken is no disagreement.
    expect(agreed.disagreement === undefined).toBe(
      name !== 'words of one round',
    );
  });

  it('holds a server that is cut off for failed, whatever it says itself', () => {
    expect(
      of2(
        [
          [0, 'failed'],
          [1, 'failed'],
          [2, 'alive'],
        ],
        [0, 1],
      ),
    ).toEqual({ status: 'failed', seenAliveBy: [2] });
    expect(
      of2(
        [
          [0, 'left'],
          [1, 'failed'],
          [2, 'alive', NEW, 1000],
        ],
        [0, 1],
      ).status,
    ).not.toBe('alive');
  });

  it('does not hold the others for failed by the word of one that is cut off', () => {
    const seen = (said: Said[]) => of2(said, [0, 2]).status;
    expect(
      seen([
        [0, 'alive'],
        [1, 'failed'],
        [2, 'alive'],
      ]),
    ).toBe('alive');
    // Those that have a leader were last asked a minute ago.
    const early = of2(
      [
        [0, 'alive', NEW, 50_000],
        [1, 'failed'],
        [2, 'alive', NEW, 40_000],
      ],
      [0, 2],
    );
    expect(early).toEqual({
      status: 'unknown',
      seenAliveBy: [],
      disagreement: 'The servers disagree: alive for 0; failed for 1.',
    });
  });

  it('lets its own word decide a draw, and is unknown without one', () => {
    const draw: Said[] = [
      [0, 'failed'],
      [1, 'alive'],
    ];
    expect(of2(draw).status).toBe('unknown');
    expect(of2([...draw, [2, 'alive']])).toEqual({
      status: 'alive',
      seenAliveBy: [1, 2],
      disagreement: 'The servers disagree: failed for 0; alive for 1.',
    });
  });

  it('goes by the address that a server advertises, where it is not its pod’s', () => {
    const there = '192.0.2.7';
    expect(
      of2([
        [0, 'alive', there],
        [2, 'alive', there],
      ]),
    ).toEqual({ status: 'alive', seenAliveBy: [0, 2] });
  });

  it('takes its own word where nobody else knows it', () => {
    expect(of2([[2, 'alive']])).toEqual({ status: 'alive', seenAliveBy: [2] });
    expect(of2([])).toEqual({ status: 'unknown', seenAliveBy: [] });
  });
});
