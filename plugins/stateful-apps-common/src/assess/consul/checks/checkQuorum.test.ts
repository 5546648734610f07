import { loadFixture } from '../../../__fixtures__';
import { AppVerdict, ConsulProbe } from '../../../model';
import { replacePods } from '../../__testUtils__/replacePods';
import { assessApp } from '../../assessApp';
import { nextRaftRecord } from '../history/nextRaftRecord';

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
