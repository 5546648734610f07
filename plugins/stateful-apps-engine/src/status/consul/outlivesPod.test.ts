import { loadFixture } from '../../__fixtures__';
import { ConsulProbe, FailureMode } from '../../common';
import { replacePods } from '../__testUtils__/replacePods';
import { assessApp } from '../assessApp';

describe('a server whose pod was force-deleted', () => {
  it.each<[string, number[], number, number, FailureMode]>([
    ['is still a voter if no kubelet stops it', [1], 120, 3, 'MemberFailed'],
    ['keeps the quorum with another one', [1, 2], 120, 3, 'MemberFailed'],
    ['is gone, whatever gossip says at first', [1], 20, 2, 'Healing'],
    ['loses the quorum together with another one', [1, 2], 20, 1, 'QuorumLost'],
  ])('%s', (_, ordinals, seconds, aliveVoters, reason) => {
    const { quorum, verdict } = assessApp(replacePods(ordinals, seconds), 1);
    expect(quorum).toMatchObject({ voters: 3, aliveVoters });
    expect(verdict.reason).toBe(reason);
  });

  it('must be stopped by its kubelet, not removed from Raft', () => {
    const { verdict } = assessApp(replacePods([1], 120), 1);
    expect(verdict.sentence).toMatch(
      /previous server is still running on node-2/,
    );
    expect(verdict.next?.sentence).toMatch(/^Restart the kubelet on node-2/);
    expect(verdict.evidence).toContainEqual(
      expect.objectContaining({
        field: '/v1/agent/members',
        value: expect.stringMatching(/alive at 10\.244\.2\.9$/),
      }),
    );
  });

  it('must be stopped on the node where it last ran', () => {
    const inputs = replacePods([1], 120);
    const [last] = inputs.history;
    inputs.history.unshift({
      ...last,
      from: { ...last.from, podUid: 'first', nodeName: 'node-9' },
      to: last.from,
    });
    const { verdict } = assessApp(inputs, 1);
    expect(verdict.sentence).toMatch(
      /previous server is still running on node-2/,
    );
    expect(verdict.next?.sentence).toMatch(/^Restart the kubelet on node-2/);
  });

  it.each<[string, Partial<ConsulProbe>]>([
    ['knows no leader', { leader: '', raft: { state: 'Candidate' } }],
    [
      'has not heard its leader for long',
      { raft: { state: 'Follower', lastContactMs: 60_000 } },
    ],
  ])('does not count as alive if reported by a server that %s', (_, change) => {
    const inputs = replacePods([1, 2], 120);
    const { uid } = inputs.pods[0];
    const probe = inputs.probes.get(uid) as ConsulProbe;
    const probes = new Map(inputs.probes).set(uid, { ...probe, ...change });
    const { quorum } = assessApp({ ...inputs, probes }, 1);
    expect(quorum).toMatchObject({ voters: 3, aliveVoters: 1 });
  });

  it('is still a voter while its replica has no new pod', () => {
    const inputs = replacePods([1], 120);
    const [{ from, at }] = inputs.history.splice(0);
    inputs.pods = inputs.pods.filter(({ ordinal }) => ordinal !== 1);
    const seenGone = (goneAt: string) => {
      const incarnations = { 1: { ...from, goneAt } };
      return assessApp({ ...inputs, incarnations }, 1).quorum;
    };
    expect(seenGone(at)).toMatchObject({ voters: 3, aliveVoters: 3 });
    expect(seenGone(inputs.now)).toMatchObject({ voters: 3, aliveVoters: 2 });
  });

  it('does not count as alive because of an earlier pod', () => {
    const inputs = loadFixture('consul-quorum-away');
    inputs.pods = inputs.pods.filter(({ ordinal }) => ordinal !== 1);
    expect(assessApp(inputs, 1).quorum).toMatchObject({
      voters: 3,
      aliveVoters: 1,
    });
  });
});
