import { loadFixture } from '../../../__fixtures__';
import { AppVerdict, ConsulProbe } from '../../../model';
import { replacePods } from '../../__testUtils__/replacePods';
import { assessApp } from '../../assessApp';
import { nextRaftRecord } from '../history/nextRaftRecord';

/** Both others have lost their data after raft had let go of the last one, whose log is older. */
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
        /-2 has the data up to index \d+\. At least 5 later entries are lost\./,
      ),
    });
  });

  it('has none of them if it is a new one', () => {
    expect(assessLast('anew').reason).toBe('AllLost');
  });
});

describe('the facts on a lost quorum', () => {
  it('are answers: servers that give none take no place among them', () => {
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
  it('is not certain while a machine is out of reach that had them', () => {
    const inputs = loadFixture('consul-all-lost');
    expect(assessApp(inputs, 1).verdict.sentence).toMatch(
      /^All servers with data are lost, and none can come back with them\./,
    );
    const node = inputs.nodes.find(({ name }) => name === 'node-1')!;
    node.ready = 'Unknown';
    const { sentence, next } = assessApp(inputs, 1).verdict;
    expect(sentence).toMatch(
      /lost, unless consul-2 still runs on node-1, out of reach\. They had come/,
    );
    expect(next!.sentence).toMatch(
      /^Copy the data directory from the disk of node-1 before/,
    );
  });

  it('goes by the machine on which a server ran last', () => {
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
      /lost, unless consul-2 still runs on node-1, out of reach\./,
    );
  });
});
