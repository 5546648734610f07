import { ConsulProbe } from '../../model';
import { consulInputs } from '../__testUtils__/consulInputs';
import { assessApp } from '../assessApp';
import { compareServerViews } from './serverViews/compareServerViews';

const FORMER = '10.244.2.58';

/**
 * The third server was killed minutes ago and was back at once. One goes on to
 * call it leaving; the first leads.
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

/** Has the servers asked by turns, as those of a healthy app that nobody looks at. */
function askByTurns(probes: ConsulProbe[], now: string, last: number) {
  for (const [ordinal, probe] of probes.entries()) {
    const turnsAgo = (last - ordinal + probes.length) % probes.length;
    probe.at = new Date(Date.parse(now) - turnsAgo * 20_000).toISOString();
  }
}

describe('a server that came back at once and is called leaving for good', () => {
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
      'is a voter that another leader has to take in; asked last: %i',
      last => {
        const { inputs, probes } = heldByLeader();
        askByTurns(probes, inputs.now, last);
        const view = assessApp(inputs, 1);
        expect(view.verdict).toMatchObject({
          state: 'needs-person',
          reason: 'MemberFailed',
          sentence:
            'consul-persistent-0 leads and goes on to call consul-persistent-2 leaving, though it is back and votes: raft keeps its former address. Can lose 1 more server.',
          next: {
            sentence: expect.stringMatching(/^Have consul-persistent-1 lead/),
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

    it('is given a minute to be heard of', () => {
      const { inputs, startedAgo } = heldByLeader();
      startedAgo(50);
      expect(assessApp(inputs, 1).verdict.reason).toBe('Healthy');
    });
  });

  describe('by a follower, as the one that led before', () => {
    it.each([0, 1, 2])('is well; asked last: %i', last => {
      const { inputs, probes } = calledLeavingBy(1);
      askByTurns(probes, inputs.now, last);
      const { verdict, identities } = assessApp(inputs, 1);
      expect(verdict.reason).toBe('Healthy');
      expect(identities[2]).toMatchObject({
        state: 'healthy',
        member: { gossip: 'alive' },
      });
    });

    it('is no sign that servers do not reach each other', () => {
      const { inputs } = calledLeavingBy(1);
      expect(compareServerViews(inputs).differences).toEqual([
        expect.objectContaining({
          reason: 'SeenDifferently',
          servers: [1],
          explanation: expect.stringMatching(/only where the leader says so/),
        }),
      ]);
    });
  });
});
