import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe } from '../../common';
import { consulInputs } from '../__testUtils__/consulInputs';
import { assessApp } from '../assessApp';

/**
 * Removes a replica's pod and probe result, as an eviction from a lost node
 * does.
 */
function losePod(inputs: AppInputs, ordinal: number) {
  const pod = inputs.pods.find(item => item.ordinal === ordinal)!;
  inputs.pods = inputs.pods.filter(item => item !== pod);
  (inputs.probes as Map<string, unknown>).delete(pod.uid);
}

describe('quorum', () => {
  it('is counted from pods, not from what gossip remembers', () => {
    const { inputs } = consulInputs();
    losePod(inputs, 2);
    const view = assessApp(inputs, 1);
    expect(view.quorum).toEqual({
      leader: 'consul-persistent-0',
      voters: 3,
      aliveVoters: 2,
      needed: 2,
      canLose: 0,
      sentence: 'One more server failure stops writes.',
    });
    expect(view.verdict.state).toBe('healing');
  });

  it.each([
    ['lost for a while with two of three', () => {}, 'healing', 'QuorumAway'],
    [
      'permanently lost if their PVCs are gone too',
      (inputs: AppInputs) => {
        inputs.claims = inputs.claims.slice(0, 1);
      },
      'needs-person',
      'QuorumLost',
    ],
  ])('is %s', (_, change, state, reason) => {
    const { inputs } = consulInputs();
    losePod(inputs, 1);
    losePod(inputs, 2);
    change(inputs);
    const view = assessApp(inputs, 1);
    expect(view.verdict).toMatchObject({ state, reason });
    for (const name of ['consul-persistent-1', 'consul-persistent-2']) {
      expect(view.verdict.evidence).toContainEqual(
        expect.objectContaining({
          object: 'Consul/consul-persistent-0',
          value: expect.stringContaining(`voter ${name} at `),
        }),
      );
    }
    expect(view.identities[0].reason).not.toBe('Healthy');
  });

  it('returns with the first of two servers if one voter is missing', () => {
    const inputs = loadFixture('consul-quorum-away');
    const first = inputs.pods.find(({ ordinal }) => ordinal === 1)!;
    first.containers[0].startedAt = '2026-12-17T06:22:31Z';
    expect(assessApp(inputs, 1).verdict.next).toEqual({
      sentence: 'Writes resume once one of them returns.',
      since: '2026-12-17T06:22:31Z',
      by: '2026-12-17T06:22:46Z',
    });
  });

  it('is not reported as lost because servers do not respond', () => {
    const { inputs, probes } = consulInputs();
    const silent = [probes[1], probes[2]];
    for (const probe of silent) {
      inputs.probes = new Map([
        ...inputs.probes,
        [
          probe.podUid,
          {
            kind: 'consul',
            podUid: probe.podUid,
            at: probe.at,
            errors: [
              {
                kind: 'timeout',
                endpoint: 'GET /v1/status/leader',
                message: 'GET /v1/status/leader gave no answer within 3 s.',
              },
            ],
          },
        ],
      ]);
    }
    const seenAlive = assessApp(inputs, 1);
    expect(seenAlive.quorum).toMatchObject({ aliveVoters: 3, canLose: 1 });
    expect(seenAlive.verdict).toMatchObject({
      state: 'unknown',
      reason: 'MemberUnknown',
    });

    delete probes[0].members;
    const nobodyCanTell = assessApp(inputs, 1);
    expect(nobodyCanTell.quorum).toMatchObject({
      sentence: 'Quorum unknown: 2 of 3 voters cannot be queried.',
    });
    expect(nobodyCanTell.quorum?.canLose).toBeUndefined();
    expect(nobodyCanTell.verdict.state).toBe('unknown');
  });

  it('stays lost while the survivor is too slow to report it again', () => {
    const inputs = loadFixture('consul-quorum-lost');
    expect(assessApp(inputs, 1).verdict.reason).toBe('QuorumLost');
    for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
      delete probe.nodeId;
      delete probe.raft;
      delete probe.raftServers;
      probe.errors.push({
        kind: 'timeout',
        endpoint: 'GET /v1/agent/self',
        message: 'GET /v1/agent/self gave no answer within 3 s.',
      });
    }
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      reason: 'QuorumLost',
      sentence: expect.stringContaining('Do not delete or restart consul-0'),
    });
  });

  it('is unknown if access to the Raft configuration is denied', () => {
    const { inputs, probes } = consulInputs();
    for (const probe of probes) {
      delete probe.raftServers;
      probe.errors.push({
        kind: 'acl',
        endpoint: 'GET /v1/operator/raft/configuration?stale',
        message: 'Consul wants a token with operator:read.',
      });
    }
    const view = assessApp(inputs, 1);
    expect(view.verdict).toMatchObject({
      state: 'unknown',
      sentence:
        'Quorum unknown: Consul wants a token with operator:read. consul-persistent-0 is the leader; 3 servers are in Raft.',
    });
    expect(view.quorum?.sentence).toBe(view.verdict.sentence);
  });

  it('counts voters outside the StatefulSet', () => {
    const { inputs, probes } = consulInputs();
    for (const probe of probes) {
      for (const name of ['vm-1', 'vm-2']) {
        probe.raftServers!.push({
          nodeId: name,
          node: name,
          address: `192.0.2.${name.slice(-1)}:8300`,
          voter: true,
          leader: false,
        });
        probe.members!.push({
          name,
          address: `192.0.2.${name.slice(-1)}`,
          port: 8301,
          status: name === 'vm-1' ? 'alive' : 'failed',
          role: 'server',
          nodeId: name,
        });
      }
    }
    const view = assessApp(inputs, 1);
    expect(view.quorum).toMatchObject({
      voters: 5,
      aliveVoters: 4,
      needed: 3,
      canLose: 1,
    });
    expect(view.otherMembers.map(item => [item.name, item.gossip])).toEqual([
      ['vm-1', 'alive'],
      ['vm-2', 'failed'],
    ]);
    expect(view.verdict).toMatchObject({
      state: 'healing',
      sentence: expect.stringContaining('vm-2'),
    });
  });
});

describe('leader', () => {
  it('is a split brain if two servers report being the leader', () => {
    const { inputs, probes } = consulInputs();
    probes[1].raft!.state = 'Leader';
    probes[1].raft!.term = 3;
    expect(assessApp(inputs, 1).quorum?.leader).toBe('consul-persistent-1');

    // The leader of the earlier term still claims leadership long after the
    // election.
    probes[1].at = new Date(Date.parse(probes[0].at) - 9_000).toISOString();
    const { verdict, quorum } = assessApp(inputs, 1);
    expect(verdict).toMatchObject({
      state: 'needs-person',
      reason: 'TwoLeaders',
    });
    expect(verdict.evidence).toHaveLength(2);
    expect(quorum?.leader).toBeUndefined();
  });

  it('is unknown while servers report different leaders', () => {
    const { inputs, probes } = consulInputs();
    probes[2].leader = '10.244.2.14:8300';
    const first = assessApp(inputs, 1);
    expect(first.verdict).toMatchObject({
      state: 'unknown',
      reason: 'Changing',
    });
    inputs.previous = first;
    inputs.now = new Date(Date.parse(inputs.now) + 20_000).toISOString();
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      state: 'unknown',
      reason: 'ViewsDisagree',
      since: first.verdict.since,
    });
  });

  it.each([
    [4_000, 'healing', 'Electing'],
    [90_000, 'needs-person', 'NoLeader'],
  ])('missing for %i ms is %s', (lastContactMs, state, reason) => {
    const { inputs, probes } = consulInputs();
    for (const probe of probes) {
      probe.leader = '';
      probe.raft = { ...probe.raft!, state: 'Candidate', lastContactMs };
    }
    const view = assessApp(inputs, 1);
    expect(view.verdict).toMatchObject({ state, reason });
    expect(view.quorum?.sentence).toBe(
      'Writes are waiting for a leader: 3 of 3 voters are alive.',
    );
  });

  it('has not been missing for long if the voters have just returned', () => {
    const { inputs, probes } = consulInputs();
    for (const probe of probes) {
      probe.leader = '';
      probe.raft = {
        ...probe.raft!,
        state: 'Candidate',
        lastContactMs: 90_000,
      };
    }
    for (const { nodeName } of inputs.pods.slice(1)) {
      const node = inputs.nodes.find(({ name }) => name === nodeName)!;
      node.readySince = new Date(Date.parse(inputs.now) - 9_000).toISOString();
    }
    expect(assessApp(inputs, 1).verdict.reason).toBe('Electing');
  });

  it('is the one that servers name if none reports its Raft state', () => {
    const { inputs, probes } = consulInputs();
    for (const probe of probes) delete probe.raft;
    expect(assessApp(inputs, 1).quorum?.leader).toBe('consul-persistent-0');
  });
});

describe('a cluster with IPv6', () => {
  it('matches Raft addresses to pods', () => {
    const { inputs, probes } = consulInputs();
    const raft = new Map(
      inputs.pods.map((pod, index) => {
        const ip = `fd00::${index + 1}`;
        const address = `[${ip}]:8300`;
        for (const { members, raftServers } of probes) {
          members!.find(item => item.address === pod.podIP)!.address = ip;
          const server = raftServers!.find(
            item => item.address === `${pod.podIP}:8300`,
          )!;
          server.address = address;
        }
        pod.podIP = ip;
        return [pod.ordinal, address] as const;
      }),
    );
    for (const probe of probes) {
      delete probe.raft;
      probe.leader = raft.get(0);
    }
    expect(assessApp(inputs, 1).quorum?.leader).toBe('consul-persistent-0');
    // A raft configuration that was written before the pods got new addresses.
    for (const { raftServers } of probes) {
      for (const server of raftServers!) server.address = '[fd00::99]:8300';
    }
    expect(assessApp(inputs, 1).quorum?.leader).toBe('consul-persistent-0');
    // Gossip does not know this voter, so only Raft has its address.
    probes[0].raftServers!.push({
      nodeId: 'lost',
      node: '(unknown)',
      address: '[fd00::7]:8300',
      voter: true,
      leader: false,
    });
    expect(
      assessApp(inputs, 1).otherMembers.map(member => member.address),
    ).toEqual(['fd00::7']);
  });
});

describe('gossip', () => {
  it('is unknown if responding servers disagree and nothing breaks the tie', () => {
    const { inputs, probes } = consulInputs();
    const statusIn = (probe: ConsulProbe, name: string) =>
      probe.members!.find(member => member.name === name)!;
    statusIn(probes[0], 'consul-persistent-2').status = 'failed';
    delete probes[2].members;
    const { identities, verdict } = assessApp(inputs, 1);
    expect(identities[2]).toMatchObject({
      state: 'unknown',
      reason: 'MemberUnknown',
    });
    expect(identities[2].sentence).toMatch(
      'The servers disagree: failed according to 0; alive according to 1.',
    );
    expect(verdict.state).toBe('unknown');
  });

  it('does not wait indefinitely for the others to learn a new address', () => {
    const { inputs, probes } = consulInputs();
    const pod = inputs.pods[2];
    pod.podIP = '10.244.9.9';
    const [own] = probes[2].members!.filter(
      member => member.name === 'consul-persistent-2',
    );
    own.address = pod.podIP;
    const container = pod.containers[0];
    const startedAgo = (ms: number) => {
      container.startedAt = new Date(
        Date.parse(probes[2].at) - ms,
      ).toISOString();
      return assessApp(inputs, 1).identities[2];
    };
    expect(startedAgo(40_000)).toMatchObject({
      state: 'healing',
      reason: 'Rejoining',
      member: { gossip: 'unknown' },
    });
    expect(startedAgo(600_000)).toMatchObject({
      state: 'needs-person',
      reason: 'Rejoining',
    });
  });

  it('counts the vote of a server that took the place of another at its address, once the leader reaches it', () => {
    const { inputs, probes } = consulInputs();
    for (const [index, probe] of probes.slice(1).entries()) {
      probe.nodeId = `anew-${index}`;
      delete probe.raftServers;
    }
    const { quorum, verdict } = assessApp(inputs, 1);
    expect(quorum).toMatchObject({ voters: 3, aliveVoters: 3 });
    expect(verdict.reason).not.toBe('QuorumLost');
    for (const probe of probes.slice(1)) probe.leader = '';
    expect(assessApp(inputs, 1).quorum).toMatchObject({ aliveVoters: 1 });
  });

  it('trusts the servers that have a leader, and reports the disagreement', () => {
    const { inputs, probes } = consulInputs();
    probes[2].leader = '';
    probes[2].raft!.state = 'Candidate';
    for (const member of probes[2].members!) {
      if (member.name !== 'consul-persistent-2') member.status = 'failed';
    }
    for (const probe of probes.slice(0, 2)) {
      probe.members!.find(
        member => member.name === 'consul-persistent-2',
      )!.status = 'failed';
    }
    const { identities, verdict } = assessApp(inputs, 1);
    expect(identities.map(item => item.member?.gossip)).toEqual([
      'alive',
      'alive',
      'failed',
    ]);
    expect(identities[0].member?.error).toBe(
      'The servers disagree: alive according to 1; failed according to 2.',
    );
    expect(identities[2].state).not.toBe('healthy');
    expect(verdict.state).not.toBe('healthy');
  });
});
