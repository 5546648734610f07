import { loadFixture } from '../../__fixtures__';
import { AppInputs, ConsulProbe, RaftRecord } from '../../common';
import { replacePods } from '../__testUtils__/replacePods';
import { assessApp } from '../assessApp';
import { nextRaftRecord } from './nextRaftRecord';

const BEFORE = nextRaftRecord(undefined, loadFixture('consul-no-volume'))!;

/** A minute later, servers have a leader in a later term, and a longer log. */
function later(idPrefix: string, term = 9): AppInputs {
  const inputs = loadFixture('consul-no-volume');
  const now = new Date(Date.parse(inputs.now) + 60_000).toISOString();
  for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
    probe.at = now;
    for (const server of [probe, ...probe.raftServers!, ...probe.members!]) {
      server.nodeId = `${idPrefix}${server.nodeId}`;
    }
    Object.assign(probe.raft!, { term, lastLogTerm: term, lastLogIndex: 9000 });
  }
  return { ...inputs, now };
}

function silent(inputs: AppInputs): AppInputs {
  return { ...inputs, probes: new Map() };
}

function reasonAfter(record: RaftRecord | undefined, inputs: AppInputs) {
  const raft = nextRaftRecord(record, inputs);
  return assessApp({ ...inputs, raft }, 1).verdict.reason;
}

describe('an observed loss of all servers', () => {
  it.each<[string, () => AppInputs]>([
    ['are empty', () => replacePods([0, 1, 2], 120)],
    ['have only just started', () => silent(replacePods([0, 1, 2], 3))],
  ])('stays a loss if the new servers %s', (_, observe) => {
    const record = nextRaftRecord(BEFORE, observe());
    expect(record?.allLostAt).toBeDefined();
    expect(nextRaftRecord(record, observe())).toBe(record);
    expect(reasonAfter(record, later('new-'))).toBe('RecreatedEmpty');
    expect(nextRaftRecord(record, later('new-'))?.allLostAt).toBeUndefined();
  });

  it('is not hidden by the last responses of containers that have stopped', () => {
    const inputs = loadFixture('consul-no-volume');
    for (const pod of inputs.pods) pod.containers[0].state = 'terminated';
    const record = nextRaftRecord(nextRaftRecord(BEFORE, inputs), inputs);
    expect(reasonAfter(record, later('new-'))).toBe('RecreatedEmpty');
  });

  it('ends when a recorded server returns', () => {
    const record = nextRaftRecord(BEFORE, replacePods([0, 1, 2], 120));
    const returned = nextRaftRecord(record, later('', 5));
    expect(returned?.allLostAt).toBeUndefined();
    expect(nextRaftRecord(returned, later('new-'))?.lost).toBeUndefined();
  });

  it.each<[string, () => AppInputs]>([
    ['a server survives', () => replacePods([1, 2], 20)],
    [
      'servers that were replaced unobserved have not responded yet',
      () => silent(replacePods([0, 1, 2], 120)),
    ],
  ])('is not assumed while %s', (_, observe) => {
    const record = nextRaftRecord(BEFORE, observe());
    expect(nextRaftRecord(record, later('new-'))?.lost).toBeUndefined();
  });

  it('is not assumed if a recorded server ran outside the StatefulSet', () => {
    const outside = {
      nodeId: 'vm',
      node: 'vm',
      address: '10.9.9.9:8300',
      voter: true,
    };
    const before = { ...BEFORE, servers: [...BEFORE.servers, outside] };
    const record = nextRaftRecord(before, replacePods([0, 1, 2], 120));
    expect(record?.allLostAt).toBeUndefined();
  });
});
