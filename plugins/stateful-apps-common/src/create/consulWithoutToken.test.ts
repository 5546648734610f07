import { loadFixture } from '../__fixtures__';
import { assessApp } from '../assess/assessApp';
import { AppView, ConsulProbe } from '../model';
import { describeProgress } from './progress';

/** What servers with access control tell those who have no token: who leads and who is in raft. */
function assessed(change: (probe: ConsulProbe) => void = () => {}): AppView {
  const inputs = loadFixture('consul-persistent-healthy');
  inputs.statefulSet.app.settings.push({
    name: 'acl',
    value: 'enabled',
    source: 'args',
  });
  inputs.probes = new Map(
    [...inputs.probes.values()].map(probe => {
      const { kind, podUid, at, leader, peers } = probe as ConsulProbe;
      const refused = ['agent/self', 'operator/raft/configuration?stale'];
      const errors = refused.map(path => ({
        kind: 'acl' as const,
        endpoint: `GET /v1/${path}`,
        message: 'Consul wants a token with operator:read.',
      }));
      const told = { kind, podUid, at, leader, peers, members: [], errors };
      change(told as ConsulProbe);
      return [podUid, told as ConsulProbe];
    }),
  );
  return assessApp(inputs, 1);
}

function stepsOf(view: AppView, voters?: string[]) {
  return describeProgress(view, voters).identities.map(({ steps }) =>
    steps
      .filter(({ step }) => step === 'joined' || step === 'voter')
      .map(({ step, state, why }) => [step, state, why]),
  );
}

const HIDDEN =
  'Access control hides members from those who ask without a token.';

describe('Consul with access control, asked without a token', () => {
  it('tells who leads and how many are in raft, and is not called healthy for it', () => {
    const view = assessed();
    expect(view.quorum).toEqual({
      leader: 'consul-persistent-0',
      sentence:
        'Quorum unknown: Consul wants a token with operator:read. consul-persistent-0 leads; 3 servers are in raft.',
    });
    expect(view.verdict).toMatchObject({
      state: 'unknown',
      reason: 'AccessPrevented',
    });
    expect(
      view.identities.map(({ state, member }) => [
        state,
        member?.raft,
        member?.gossip,
        member?.voter,
      ]),
    ).toEqual([
      ['unknown', 'leader', 'unknown', undefined],
      ['unknown', 'follower', 'unknown', undefined],
      ['unknown', 'follower', 'unknown', undefined],
    ]);
    expect(stepsOf(view)[1]).toEqual([
      ['joined', 'passed', undefined],
      ['voter', 'unknown', HIDDEN],
    ]);
  });

  it('waits for each server until it is known to vote, where that can be known', () => {
    const view = assessed();
    const all = view.identities.map(({ name }) => name);
    const some = stepsOf(view, all.slice(0, 2)).map(([, voter]) => voter);
    expect(some).toEqual([
      ['voter', 'passed', undefined],
      ['voter', 'passed', undefined],
      ['voter', 'waiting', 'None of its servers has said yet that it votes.'],
    ]);
    expect(describeProgress(view, all.slice(0, 2)).done).toBe(false);
    expect(describeProgress(view, all).done).toBe(true);
  });

  it('counts who votes as joined, where gossip is hidden and raft does not tell', () => {
    const view = assessed();
    for (const { member } of view.identities) member!.raft = 'unknown';
    expect(stepsOf(view)[1][0]).toEqual(['joined', 'unknown', HIDDEN]);
    expect(stepsOf(view, [])[1][0]).toEqual([
      'joined',
      'waiting',
      expect.any(String),
    ]);
    const all = view.identities.map(({ name }) => name);
    expect(stepsOf(view, all)[1][0]).toEqual(['joined', 'passed', undefined]);
  });

  it('is not said to form by what is hidden, and waits for its leader', () => {
    const view = assessed(probe => {
      probe.leader = '';
      probe.peers = [];
    });
    expect(view.verdict).toMatchObject({
      state: 'unknown',
      sentence: 'Quorum unknown: Consul wants a token with operator:read.',
    });
    expect(describeProgress(view).done).toBe(false);
    expect(stepsOf(view)).toEqual(
      view.identities.map(() => [
        ['joined', 'waiting', 'Its servers know no leader yet.'],
        ['voter', 'waiting', 'Its servers know no leader yet.'],
      ]),
    );
  });

  it('does not call a server joined that is not among the peers', () => {
    const view = assessed(probe => {
      probe.peers = probe.peers!.slice(0, 2);
    });
    const joined = stepsOf(view).map(([[, state]]) => state);
    expect(joined.filter(state => state === 'passed')).toHaveLength(2);
    expect(joined.filter(state => state === 'unknown')).toHaveLength(1);
    expect(view.quorum?.sentence).toMatch(/2 servers are in raft\.$/);
  });
});
