import { ConsulProbe } from '../../common';
import { consulInputs } from '../__testUtils__/consulInputs';
import { assessApp } from '../assessApp';
import { compareServerViews } from './serverViews/compareServerViews';

const FORMER = '10.244.2.58';

/**
 * The third server was killed minutes ago and restarted immediately. One server
 * still lists it as leaving. The first is the leader.
 */
function calledLeavingBy(ordinal: number) {
  const { inputs, probes } = consulInputs();
  const isIt = ({ nodeId }: { nodeId?: string }) => nodeId === probes[2].nodeId;
  probes[ordinal].members!.find(isIt)!.status = 'leaving';
  const [container] = inputs.pods[2].containers;
  const startedAgo = (seconds: number) => {
    const at = Date.parse(inputs.now) - seconds * 1000;
    container.startedAt = new Date(at).toISOString();
  };
  startedAgo(300);
  return { inputs, probes, isIt, startedAgo };
}

/** Staggers the probes, as for a healthy app that is not being viewed. */
function staggerProbes(probes: ConsulProbe[], now: string, last: number) {
  for (const [ordinal, probe] of probes.entries()) {
    const turnsAgo = (last - ordinal + probes.length) % probes.length;
    probe.at = new Date(Date.parse(now) - turnsAgo * 20_000).toISOString();
  }
}

describe('a quickly restarted server that is still listed as leaving', () => {
  describe('by its leader, which keeps its former address in raft', () => {
    function heldByLeader() {
      const held = calledLeavingBy(0);
      for (const { raftServers } of held.probes) {
        const server = raftServers!.find(held.isIt)!;
        server.address = `${FORMER}:8300`;
        server.node = '(unknown)';
      }
      return held;
    }

    it.each([0, 1, 2])(
      'requires a leadership transfer; queried last: %i',
      last => {
        const { inputs, probes } = heldByLeader();
        staggerProbes(probes, inputs.now, last);
        const view = assessApp(inputs, 1);
        expect(view.verdict).toMatchObject({
          state: 'needs-person',
          reason: 'MemberFailed',
          sentence:
            'The leader, consul-persistent-0, still lists consul-persistent-2 as leaving, although it is back and is a voter. Raft keeps its old address. Can tolerate 1 more server failure.',
          next: {
            sentence: expect.stringMatching(
              /^Transfer leadership to consul-persistent-1,/,
            ),
            command: expect.stringMatching(
              `exec consul-persistent-0 .* transfer-leader -id=${probes[1].nodeId}$`,
            ),
          },
        });
        const { podIP } = inputs.pods[2];
        const { evidence } = view.verdict;
        expect(evidence.map(it => `${it.object}: ${it.value}`)).toEqual([
          `Consul/consul-persistent-0: consul-persistent-2, leaving at ${podIP}`,
          `Consul/consul-persistent-1: consul-persistent-2, alive at ${podIP}`,
          `Consul/consul-persistent-0: voter consul-persistent-2 at ${FORMER}:8300; it is alive`,
        ]);
        expect(view.quorum).toMatchObject({ aliveVoters: 3, canLose: 1 });
        expect(view.otherMembers).toEqual([]);
        for (const { state } of view.identities) expect(state).toBe('healthy');
      },
    );

    it('suggests a restart of the leader before Consul 1.15', () => {
      const { inputs, probes } = heldByLeader();
      for (const probe of probes) {
        probe.build = '1.14.11';
        for (const member of probe.members!) member.build = '1.14.11';
      }
      const { next } = assessApp(inputs, 1).verdict;
      expect(next?.sentence).toMatch(
        /^Restart consul-persistent-0 .*1\.14\.11/,
      );
      expect(next?.command).toBeUndefined();
    });

    it('gets a minute to be seen as alive', () => {
      const { inputs, startedAgo } = heldByLeader();
      startedAgo(50);
      expect(assessApp(inputs, 1).verdict.reason).toBe('Healthy');
    });
  });

  describe('by a follower, such as the previous leader', () => {
    it.each([0, 1, 2])('is healthy; queried last: %i', last => {
      const { inputs, probes } = calledLeavingBy(1);
      staggerProbes(probes, inputs.now, last);
      const { verdict, identities } = assessApp(inputs, 1);
      expect(verdict.reason).toBe('Healthy');
      expect(identities[2]).toMatchObject({
        state: 'healthy',
        member: { gossip: 'alive' },
      });
    });

    it('is not reported as a network partition', () => {
      const { inputs } = calledLeavingBy(1);
      expect(compareServerViews(inputs).differences).toEqual([
        expect.objectContaining({
          reason: 'SeenDifferently',
          servers: [1],
          explanation: expect.stringMatching(/only if the leader reports it/),
        }),
      ]);
    });
  });
});
