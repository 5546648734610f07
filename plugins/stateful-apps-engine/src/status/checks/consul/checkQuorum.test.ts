import { loadFixture } from '../../../__fixtures__';
import { AppVerdict, ConsulProbe } from '../../../common';
import { replacePods } from '../../__testUtils__/replacePods';
import { assessApp } from '../../assessApp';
import { nextRaftRecord } from '../../records/nextRaftRecord';

function silence(inputs, ordinal) {
  const { uid } = inputs.pods[ordinal];
  const { nodeId } = inputs.probes.get(uid);
  inputs.incarnations = { [ordinal]: { podUid: uid, claimUids: {}, nodeId } };
  inputs.probes.set(uid, {
    kind: 'consul',
    podUid: uid,
    at: inputs.now,
    errors: [
      { kind: 'timeout', endpoint: 'GET /v1/status/leader', message: 'Late' },
    ],
  });
}

/**
 * The last server was removed from Raft and has an older log. The other two
 * then lost their data.
 */
function assessLast(nodeId?: string): AppVerdict {
  const raft = nextRaftRecord(undefined, loadFixture('consul-no-volume'))!;
  const { highest, servers } = raft;
  const inputs = replacePods([0, 1], 120);
  const last = inputs.probes.get(inputs.pods[2].uid) as ConsulProbe;
  const isLast = (server: { nodeId: string }) => server.nodeId === last.nodeId;
  inputs.raft = {
    highest: { ...highest, lastIndex: last.raft!.lastLogIndex! + 5 },
    servers: servers.filter(server => !isLast(server)),
    former: [last.nodeId!],
  };
  last.leader = '';
  last.raftServers!.find(isLast)!.voter = false;
  if (nodeId) last.nodeId = nodeId;
  return assessApp(inputs, 1).verdict;
}

describe('the last server with a log, once all voters have lost their data', () => {
  it('still has the data that it had when it left raft', () => {
    expect(assessLast()).toMatchObject({
      state: 'needs-person',
      reason: 'QuorumLost',
      sentence: expect.stringMatching(
        /-2: its data would be lost\. At least 5 later entries are lost\./,
      ),
    });
  });

  it('has no data if it is a new server', () => {
    expect(assessLast('anew').reason).toBe('AllLost');
  });
});

describe('a surviving server without a volume that does not respond', () => {
  function assessSilent(change = inputs => inputs) {
    const inputs = replacePods([1, 2], 20);
    inputs.raft = nextRaftRecord(undefined, loadFixture('consul-no-volume'));
    silence(inputs, 0);
    change(inputs);
    return assessApp(inputs, 1).verdict;
  }

  it('keeps its warning, and is not counted as dead', () => {
    expect(assessSilent()).toMatchObject({
      reason: 'QuorumLost',
      sentence:
        'Quorum lost. Do not delete or restart consul-0: it does not respond, but may still have the data. Writes are failing: at most 1 of 3 voters is alive.',
      next: {
        sentence: expect.stringContaining('once consul-0 responds'),
        command: expect.stringMatching(/logs .*consul-0/),
      },
    });
  });

  it('keeps its warning after it has left Raft', () => {
    const { reason, sentence } = assessSilent(({ raft, incarnations }) => {
      const { nodeId } = incarnations[0];
      raft.servers = raft.servers.filter(it => it.nodeId !== nodeId);
      raft.former = [nodeId];
    });
    expect(reason).toBe('QuorumLost');
    expect(sentence).toContain('Do not delete or restart consul-0');
  });

  it('may have the entries that a responding server lacks', () => {
    const inputs = replacePods([2], 20);
    inputs.raft = nextRaftRecord(undefined, loadFixture('consul-no-volume'));
    inputs.raft.highest.lastIndex += 5;
    const lagging = inputs.probes.get(inputs.pods[1].uid);
    lagging.leader = '';
    // Gossip cannot vouch for a server that has only just stopped responding.
    inputs.previous = { verdict: { reason: 'QuorumLost' }, identities: [] };
    for (const host of [3, 4]) {
      lagging.raftServers.push({
        nodeId: `lost-${host}`,
        node: '(unknown)',
        address: `10.244.8.${host}:8300`,
        voter: true,
      });
    }
    silence(inputs, 0);
    const { verdict, identities } = assessApp(inputs, 1);
    expect(verdict.sentence).toMatch(
      /restart consul-1.*restart consul-0.*at most 2 of 5/,
    );
    expect(verdict.sentence).not.toContain('entries are lost');
    expect(verdict.next.sentence).toContain('first bring back consul-0');
    expect(identities[1].sentence).toBe(
      'The server is alive but rejects writes: quorum is lost.',
    );
  });

  it('has lost the data once its container has stopped', () => {
    const { reason } = assessSilent(({ pods }) => {
      pods[0].containers[0].state = 'terminated';
    });
    expect(reason).toBe('AllLost');
  });
});

describe('the evidence for a lost quorum', () => {
  it('omits servers that did not respond', () => {
    const inputs = replacePods([1, 2], 20);
    const silent = inputs.probes.get(inputs.pods[1].uid) as ConsulProbe;
    delete silent.leader;
    const { reason, evidence } = assessApp(inputs, 1).verdict;
    expect(reason).toBe('QuorumLost');
    const told = evidence.filter(({ field }) => field === '/v1/status/leader');
    expect(told.map(({ object, value }) => `${object} ${value}`)).toEqual([
      'Consul/consul-0 10.244.3.10:8300',
      'Consul/consul-2 ""',
    ]);
  });
});

describe('the loss of all data', () => {
  it('is not certain while a host that had the data is unreachable', () => {
    const inputs = loadFixture('consul-all-lost');
    expect(assessApp(inputs, 1).verdict.sentence).toMatch(
      /^All servers that had the data are lost, and none can return with it\./,
    );
    const node = inputs.nodes.find(({ name }) => name === 'node-1')!;
    node.ready = 'Unknown';
    const { sentence, next } = assessApp(inputs, 1).verdict;
    expect(sentence).toMatch(
      /lost, unless consul-2 is still running on unreachable node-1\.$/,
    );
    expect(next!.sentence).toMatch(
      /^Copy the data directory from the disk of node-1 before/,
    );
  });

  it('uses the host on which a server last ran', () => {
    const inputs = loadFixture('consul-all-lost');
    const { nodeId } = inputs.raft!.highest;
    const last = inputs.history.find(({ from }) => from.nodeId === nodeId)!;
    inputs.history.unshift({
      ...last,
      from: { ...last.from, podUid: 'first', nodeName: 'node-2' },
      to: last.from,
    });
    inputs.nodes.find(({ name }) => name === 'node-1')!.ready = 'Unknown';
    expect(assessApp(inputs, 1).verdict.sentence).toMatch(
      /lost, unless consul-2 is still running on unreachable node-1\./,
    );
  });
});
