import { loadFixture } from '../__fixtures__';
import { AppView, ConsulProbe, describeProgress } from '../common';
import { assessApp } from '../status/assessApp';

/**
 * Servers with ACLs that reveal only the leader and the Raft peers without a
 * token.
 */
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
        message: 'Consul requires a token with operator:read.',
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

const HIDDEN = 'ACLs hide the members from requests without a token.';

describe('Consul with ACLs, queried without a token', () => {
  it('shows the leader and the number of peers, but is not reported healthy', () => {
    const view = assessed();
    expect(view.quorum).toEqual({
      leader: 'consul-persistent-0',
      sentence:
        'Quorum unknown: Consul requires a token with operator:read. consul-persistent-0 is the leader; 3 servers are in Raft.',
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

  it('waits for each server to be a voter, if voters can be determined', () => {
    const view = assessed();
    const all = view.identities.map(({ name }) => name);
    const some = stepsOf(view, all.slice(0, 2)).map(([, voter]) => voter);
    expect(some).toEqual([
      ['voter', 'passed', undefined],
      ['voter', 'passed', undefined],
      ['voter', 'waiting', 'No server has reported it as a voter yet.'],
    ]);
    expect(describeProgress(view, all.slice(0, 2)).done).toBe(false);
    expect(describeProgress(view, all).done).toBe(true);
  });

  it('counts a voter as joined if gossip is hidden and Raft does not list it', () => {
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

  it('does not infer from hidden data that a cluster forms, and waits for a leader', () => {
    const view = assessed(probe => {
      probe.leader = '';
      probe.peers = [];
    });
    expect(view.verdict).toMatchObject({
      state: 'unknown',
      sentence: 'Quorum unknown: Consul requires a token with operator:read.',
    });
    expect(describeProgress(view).done).toBe(false);
    expect(stepsOf(view)).toEqual(
      view.identities.map(() => [
        ['joined', 'waiting', 'The servers have no leader yet.'],
        ['voter', 'waiting', 'The servers have no leader yet.'],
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
    expect(view.quorum?.sentence).toMatch(/2 servers are in Raft\.$/);
  });
});
