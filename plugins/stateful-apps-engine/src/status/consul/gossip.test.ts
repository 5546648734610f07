import { agreedGossip, GossipObservation } from './gossip';

const NOW = Date.parse('2026-11-22T10:00:00Z');
const OLD = '10.244.1.9';
const NEW = '10.244.1.12';

type Said = [
  by: number,
  status: GossipObservation['status'],
  address?: string,
  ageMs?: number,
];

/** The servers' observations of consul-2, whose pod is at `NEW`. */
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
      'it starts to leave, and one server has seen that',
      [
        [0, 'leaving'],
        [1, 'alive'],
        [2, 'leaving'],
      ],
      'leaving',
    ],
    [
      'no other server has seen it leave',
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
      'it started to leave after it was queried, and reports that next',
      [
        [0, 'leaving'],
        [1, 'leaving'],
        [2, 'alive', NEW, 1000],
      ],
      'alive',
    ],
    [
      'it was killed and is back, and one server still lists it as leaving',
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
      'no server has detected it yet',
      [
        [0, 'alive', OLD],
        [1, 'alive', OLD],
      ],
      'unknown',
      OLD,
    ],
    [
      'the others list the old address as failed',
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
      'one old observation against two new ones',
      [
        [0, 'leaving', NEW, 101_000],
        [1, 'alive'],
        [3, 'alive'],
      ],
      'alive',
    ],
    [
      'two old observations against a new one',
      [
        [0, 'alive', NEW, 58_000],
        [1, 'failed'],
        [3, 'alive', NEW, 60_000],
      ],
      'failed',
    ],
    [
      'observations from one polling round',
      [
        [0, 'failed', NEW, 9_000],
        [1, 'alive', NEW, 1_000],
        [3, 'failed'],
      ],
      'failed',
    ],
    [
      'its own old observation',
      [
        [0, 'left'],
        [1, 'left'],
        [2, 'alive', NEW, 60_000],
      ],
      'left',
    ],
  ])('newer observations override older ones: %s', (name, said, status) => {
    const agreed = of2(said, [0, 1, 2, 3]);
    expect(agreed.status).toBe(status);
    // An outdated observation is not a disagreement.
    expect(agreed.disagreement === undefined).toBe(
      name !== 'observations from one polling round',
    );
  });

  it('counts older observations as alive, unless a newer one differs', () => {
    // The servers of an app that nobody views are polled 20 s apart.
    const seenBy = (newest: Said[1], oldest: Said[1]) =>
      of2([
        [0, newest],
        [1, oldest, NEW, 40_000],
        [2, 'alive', NEW, 20_000],
      ]).seenAliveBy;
    expect(seenBy('alive', 'alive')).toEqual([0, 1, 2]);
    expect(seenBy('alive', 'failed')).toEqual([0, 2]);
    expect(seenBy('failed', 'alive')).toEqual([]);
  });

  it('reports a partitioned server as failed, whatever it reports itself', () => {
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

  it('ignores a partitioned server that reports the others as failed', () => {
    const seen = (said: Said[]) => of2(said, [0, 2]).status;
    expect(
      seen([
        [0, 'alive'],
        [1, 'failed'],
        [2, 'alive'],
      ]),
    ).toBe('alive');
    // The servers with a leader were last queried a minute ago.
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
      disagreement:
        'The servers disagree: alive according to 0; failed according to 1.',
    });
  });

  it("breaks a tie with the node's own view, and is unknown without it", () => {
    const draw: Said[] = [
      [0, 'failed'],
      [1, 'alive'],
    ];
    expect(of2(draw).status).toBe('unknown');
    expect(of2([...draw, [2, 'alive']])).toEqual({
      status: 'alive',
      seenAliveBy: [1, 2],
      disagreement:
        'The servers disagree: failed according to 0; alive according to 1.',
    });
  });

  it('uses the advertised address if it differs from the pod IP', () => {
    const there = '192.0.2.7';
    expect(
      of2([
        [0, 'alive', there],
        [2, 'alive', there],
      ]),
    ).toEqual({ status: 'alive', seenAliveBy: [0, 2] });
  });

  it("uses the node's own view if no other server knows it", () => {
    expect(of2([[2, 'alive']])).toEqual({ status: 'alive', seenAliveBy: [2] });
    expect(of2([])).toEqual({ status: 'unknown', seenAliveBy: [] });
  });
});
