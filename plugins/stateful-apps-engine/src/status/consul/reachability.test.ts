import { loadFixture } from '../../__fixtures__';
import { AppView, ConsulProbe } from '../../common';
import { assessApp } from '../assessApp';

const LEADS = 'consul-persistent-0';

/** Three servers with modified probe results. The first is the leader. */
function assess(change: (probes: ConsulProbe[]) => void): AppView {
  const inputs = loadFixture('consul-persistent-healthy');
  change(inputs.pods.map(pod => inputs.probes.get(pod.uid) as ConsulProbe));
  return assessApp(inputs, 1);
}

function forgetLeader(probe: ConsulProbe) {
  probe.leader = '';
  probe.raft!.state = 'Candidate';
}

describe('a voter that answers', () => {
  it.each<[string, (probes: ConsulProbe[]) => void]>([
    ['knows no leader', ([, , last]) => forgetLeader(last)],
    [
      'has heard no leader since its start',
      ([, , last]) => {
        delete last.leader;
        delete last.raft!.lastContactMs;
      },
    ],
    [
      'has not heard the leader for long',
      ([, , last]) => {
        last.raft!.lastContactMs = 4_000;
      },
    ],
    [
      'lacks much of the log of the leader',
      ([leader, , last]) => {
        for (const server of leader.raftServers!) {
          server.lastIndex = server.nodeId === last.nodeId ? 30 : 300;
        }
      },
    ],
  ])('and %s adds no failure tolerance', (_, change) => {
    const { quorum, verdict } = assess(change);
    expect(quorum).toMatchObject({
      leader: LEADS,
      voters: 3,
      aliveVoters: 2,
      canLose: 0,
    });
    expect(verdict.state).not.toBe('needs-person');
  });

  it('still counts if the leader needs it, because responses may predate the election', () => {
    const { quorum, verdict } = assess(([, ...others]) =>
      others.forEach(forgetLeader),
    );
    expect(quorum).toMatchObject({ leader: LEADS, aliveVoters: 2, canLose: 0 });
    expect(verdict).toMatchObject({ state: 'healing', reason: 'Electing' });
  });
});
