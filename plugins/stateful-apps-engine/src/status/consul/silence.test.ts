import { loadFixture } from '../../__fixtures__';
import { AppView, ProbeError } from '../../common';
import { assessApp } from '../assessApp';

const TIMEOUT: ProbeError = {
  kind: 'timeout',
  endpoint: 'GET /v1/status/leader',
  message: 'It has not begun to answer within 3 s.',
};

/**
 * Three servers; the first is the leader. Some have not responded for a minute,
 * but are alive in gossip.
 */
function assess(silent: ReadonlyMap<number, ProbeError>): AppView {
  const inputs = loadFixture('consul-persistent-healthy');
  const since = new Date(Date.parse(inputs.now) - 60_000).toISOString();
  const reason = 'MemberUnknown';
  const probes = new Map(inputs.probes);
  for (const { uid, ordinal } of inputs.pods) {
    const error = silent.get(ordinal!);
    if (!error) continue;
    probes.set(uid, {
      kind: 'consul',
      podUid: uid,
      at: inputs.now,
      errors: [error],
    });
  }
  inputs.probes = probes;
  inputs.previous = {
    verdict: { reason, since },
    identities: [...silent.keys()].map(ordinal => ({
      ordinal,
      reason,
      since,
    })),
  };
  return assessApp(inputs, 1);
}

describe('servers that do not answer, and are alive in gossip', () => {
  it.each<[string, number[], string]>([
    ['the leader answers', [1, 2], 'Can tolerate 1 more server failure.'],
    ['most others answer', [0], 'Can tolerate 1 more server failure.'],
    [
      'a single follower answers',
      [0, 1],
      'Quorum unknown: 2 of 3 voters cannot be queried.',
    ],
  ])(
    'count as alive only if others can confirm it: %s',
    (_, ordinals, sentence) => {
      const silent = new Map(ordinals.map(ordinal => [ordinal, TIMEOUT]));
      expect(assess(silent).quorum?.sentence).toBe(sentence);
    },
  );

  it('end the probe error with a full stop before the next sentence', () => {
    const refused = { ...TIMEOUT, message: 'connect: connection refused' };
    expect(assess(new Map([[1, refused]])).verdict.sentence).toContain(
      'connection refused. Can tolerate',
    );
  });

  it('are named where too few others answer', () => {
    const { verdict } = assessApp(loadFixture('consul-two-hang'), 1);
    expect(verdict.sentence).toMatch(/^Quorum unknown/);
    expect(verdict.next).toMatchObject({
      sentence: expect.stringContaining('consul-0 and consul-2'),
      command: expect.stringMatching(/logs consul-0 -c consul$/),
    });
    expect(verdict.evidence.map(({ object }) => object)).toEqual([
      'Consul/consul-0',
      'Consul/consul-2',
    ]);
  });
});

describe('servers that deny access', () => {
  it('are reported with the error, request and time', () => {
    const tls = assessApp(loadFixture('consul-client-certificate'), 1).verdict;
    expect(tls.sentence).toMatch(
      /^Quorum unknown: .*tls: certificate required\.$/,
    );
    expect(tls.evidence).toEqual([
      {
        object: 'Consul/tls-0',
        field: 'GET /v1/status/leader',
        value: expect.stringContaining('tls: certificate required'),
        at: '2026-12-17T06:44:01Z',
      },
    ]);
    const acl = assessApp(loadFixture('consul-acl'), 1).verdict;
    expect(acl.evidence).toEqual([
      {
        object: 'Consul/acl-0',
        field: 'GET /v1/operator/raft/configuration?stale',
        value: expect.stringContaining('Permission denied'),
        at: '2026-12-17T06:44:03Z',
      },
    ]);
  });

  it('are reported before slow servers', () => {
    const refusal: ProbeError = {
      ...TIMEOUT,
      kind: 'tls',
      message: 'The certificate is not trusted.',
    };
    const { verdict } = assess(
      new Map([
        [0, TIMEOUT],
        [1, refusal],
        [2, TIMEOUT],
      ]),
    );
    expect(verdict).toMatchObject({
      reason: 'AccessPrevented',
      sentence: 'Quorum unknown: The certificate is not trusted.',
    });
    expect(verdict.evidence[0].object).toBe('Consul/consul-persistent-1');
  });
});
