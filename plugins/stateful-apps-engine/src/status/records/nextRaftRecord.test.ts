import { loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../__testUtils__/annotatedBy';
import {
  ANNOTATION_ACCEPTED_LOSS,
  AppInputs,
  ConsulProbe,
  RaftRecord,
} from '../../common';
import { assessApp } from '../assessApp';
import { nextRaftRecord } from './nextRaftRecord';

const LATER = '2026-11-22T15:00:00.000Z';

/** Three healthy servers with the given last log index and node ID prefix. */
function servers(lastLogIndex: number, word = ''): AppInputs {
  const inputs = loadFixture('consul-persistent-healthy');
  for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
    probe.nodeId = `${word}${probe.nodeId}`;
    probe.raft!.lastLogIndex = lastLogIndex;
    for (const server of probe.raftServers!) {
      server.nodeId = `${word}${server.nodeId}`;
    }
  }
  return { ...inputs, now: LATER };
}

/** The node IDs of the three servers. */
const [A, B, C] = [
  ...(servers(1).probes.values() as Iterable<ConsulProbe>),
].map(({ nodeId }) => nodeId!);

/** Only some of the three servers are in Raft and respond. */
function among(ids: string[], lastLogIndex: number, word = ''): AppInputs {
  const inputs = servers(lastLogIndex, word);
  const inRaft = ids.map(id => `${word}${id}`);
  const probes = inputs.probes as Map<string, ConsulProbe>;
  for (const [uid, probe] of [...probes]) {
    probe.raftServers = probe.raftServers!.filter(({ nodeId }) =>
      inRaft.includes(nodeId),
    );
    if (!inRaft.includes(probe.nodeId!)) probes.delete(uid);
  }
  return inputs;
}

/** Adds a responding server that has no leader. */
function beside(inputs: AppInputs, id: string, lastLogIndex: number) {
  const probes = inputs.probes as Map<string, ConsulProbe>;
  for (const [uid, probe] of servers(lastLogIndex).probes as typeof probes) {
    if (probe.nodeId === id) probes.set(uid, { ...probe, leader: '' });
  }
  return inputs;
}

/** Adds an unresponsive server to the Raft configuration. */
function naming(inputs: AppInputs, id: string): AppInputs {
  const [{ raftServers }] = servers(1).probes.values() as Iterable<ConsulProbe>;
  const named = raftServers!.find(({ nodeId }) => nodeId === id)!;
  for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
    probe.raftServers!.push(named);
  }
  return inputs;
}

/** The leader does not answer. */
function withoutLeader(inputs: AppInputs): AppInputs {
  const probes = inputs.probes as Map<string, ConsulProbe>;
  for (const [uid, { raft }] of [...probes]) {
    if (raft?.state === 'Leader') probes.delete(uid);
  }
  return inputs;
}

/** Sets the last index of each server's newest snapshot. */
function withSnapshots(inputs: AppInputs, ...ends: number[]): AppInputs {
  const probes = inputs.probes.values() as Iterable<ConsulProbe>;
  [...probes].forEach((probe, index) => {
    probe.raft!.snapshotIndex = ends[index];
  });
  return inputs;
}

function inTerm(term: number, inputs: AppInputs): AppInputs {
  for (const { raft } of inputs.probes.values() as Iterable<ConsulProbe>) {
    Object.assign(raft!, { term, lastLogTerm: term });
  }
  return inputs;
}

function recorded(...observations: AppInputs[]): RaftRecord | undefined {
  return observations.reduce<RaftRecord | undefined>(
    (record, inputs) => nextRaftRecord(record, inputs),
    undefined,
  );
}

describe('nextRaftRecord', () => {
  it('records the servers and the most up-to-date log', () => {
    const record = recorded(servers(812), servers(815), servers(813));
    expect(record).toMatchObject({
      highest: { lastIndex: 815, lastTerm: 2, ordinal: expect.any(Number) },
      servers: [{ voter: true }, { voter: true }, { voter: true }],
    });
    expect(record?.lost).toBeUndefined();
  });

  it('returns the same record if nothing changed', () => {
    const record = recorded(servers(812));
    const again = servers(812);
    for (const probe of again.probes.values() as Iterable<ConsulProbe>) {
      probe.raftServers!.reverse();
    }
    expect(nextRaftRecord(record, again)).toBe(record);
  });

  it('treats servers that were replaced one by one as the same cluster', () => {
    const replaced = inTerm(3, servers(900, 'new-'));
    expect(recorded(servers(812), replaced)?.lost).toBeUndefined();
  });

  it('detects a new cluster with a longer log by its leader, even a silent one', () => {
    const record = { ...recorded(servers(812))!, isResumed: true };
    for (const inputs of [
      servers(812, 'new-'),
      servers(1200, 'new-'),
      withoutLeader(servers(1200, 'new-')),
    ]) {
      expect(nextRaftRecord(record, inputs)?.lost).toMatchObject({
        highest: { lastIndex: 812 },
      });
    }
  });

  it('goes by the current term, which a new leader has before its first entry', () => {
    const elected = servers(900, 'new-');
    for (const { raft } of elected.probes.values() as Iterable<ConsulProbe>) {
      raft!.term = 3;
    }
    expect(recorded(servers(812), elected)?.lost).toBeUndefined();
  });

  it.each([
    ['after', '2026-11-22T14:30:00Z', false],
    ['before', '2026-11-22T13:30:00Z', true],
  ])(
    'counts an acceptance only for servers that ran then: %s their start',
    (_, acceptedAt, isLost) => {
      const inputs = servers(900, 'new-');
      for (const container of inputs.pods.flatMap(pod => pod.containers)) {
        container.startedAt = '2026-11-22T14:00:00Z';
      }
      inputs.statefulSet.annotations = {
        [ANNOTATION_ACCEPTED_LOSS]: acceptedAt,
      };
      expect(Boolean(recorded(servers(812), inputs)?.lost)).toBe(isLost);
    },
  );

  it.each([23, 900])(
    'ignores an empty server that got %d entries from the leader of another cluster',
    lastLogIndex => {
      const record = recorded(servers(812));
      const strayed = withoutLeader(servers(lastLogIndex, 'foreign-'));
      const probes = strayed.probes as Map<string, ConsulProbe>;
      const [[uid, probe]] = probes;
      strayed.probes = new Map([[uid, { ...probe, nodeId: 'empty' }]]);
      const meanwhile = nextRaftRecord(record, strayed);
      expect(nextRaftRecord(meanwhile, servers(815))?.lost).toBeUndefined();
      expect(meanwhile).toBe(record);
    },
  );

  it('detects a new cluster that started empty', () => {
    const record = recorded(servers(812), servers(23, 'new-'));
    expect(record).toMatchObject({
      highest: { lastIndex: 23 },
      lost: { at: LATER, highest: { lastIndex: 812 } },
    });
    // The new log grows, but is still a different log.
    const grown = nextRaftRecord(record, servers(2000, 'new-'));
    expect(grown?.lost?.highest.lastIndex).toBe(812);
  });

  it('detects a new cluster even if it added a dead server from gossip', () => {
    const until = [servers(812), among([B, C], 840)];
    for (const dead of [A, B, C]) {
      const record = recorded(...until, naming(servers(23, 'new-'), dead));
      expect(record).toMatchObject({
        highest: { lastIndex: 23 },
        lost: { highest: { lastIndex: 840 } },
      });
      expect(record?.lost?.outdated).toBeUndefined();
      // The new servers eventually remove it, or are lost themselves.
      for (const next of [servers(24, 'new-'), servers(12, 'newer-')]) {
        const later = nextRaftRecord(record, naming(next, dead));
        expect(later?.lost?.highest.lastIndex).toBe(840);
      }
    }
  });

  it('waits for the leader if only the leader can show that the cluster is new', () => {
    const record = recorded(servers(812), among([B, C], 840));
    const began = (lastLogIndex: number) => {
      const inputs = naming(servers(lastLogIndex, 'new-'), C);
      for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
        probe.raft!.lastLogTerm = 5;
      }
      return inputs;
    };
    const first = nextRaftRecord(record, withoutLeader(began(6)));
    expect(first).toBe(record);
    expect(nextRaftRecord(first, began(7))?.lost).toBeDefined();
  });

  it('reports no loss if a rejoining server responds before the leader', () => {
    const [leader] = [
      ...(servers(1).probes.values() as Iterable<ConsulProbe>),
    ].filter(({ raft }) => raft?.state === 'Leader');
    const [back] = [A, B, C].filter(id => id !== leader.nodeId);
    const alone = among([leader.nodeId!], 840);
    const first = naming(among([back], 812), leader.nodeId!);
    const both = among([leader.nodeId!, back], 842);
    expect(recorded(servers(812), alone, first, both)?.lost).toBeUndefined();
  });

  it('compares the log of the leader, not of a leftover server', () => {
    const record = recorded(
      servers(812),
      beside(among([A, B], 23, 'new-'), C, 845),
    );
    expect(record).toMatchObject({
      highest: { lastIndex: 23 },
      lost: { highest: { lastIndex: 812 } },
    });
  });

  it.each([820, 900])(
    'detects a leader with outdated data, even at index %i',
    lastLogIndex => {
      const record = recorded(
        servers(812),
        among([B, C], 840),
        beside(among([A], lastLogIndex), C, 845),
      );
      expect(record).toMatchObject({
        highest: { nodeId: A, lastIndex: lastLogIndex },
        lost: { highest: { lastIndex: 840 }, outdated: A },
      });
    },
  );

  it('does not report outdated data if the server may have rejoined unobserved', () => {
    const record = recorded(servers(812), among([B, C], 840))!;
    const resumed = { ...record, isResumed: true };
    expect(nextRaftRecord(resumed, among([A], 860))?.lost).toBeUndefined();
    expect(nextRaftRecord(resumed, among([A], 820))?.lost?.outdated).toBe(A);
    const seen = nextRaftRecord(resumed, among([B, C], 841));
    expect(nextRaftRecord(seen, among([A], 860))?.lost?.outdated).toBe(A);
  });

  it('treats a server that never left Raft as the same cluster', () => {
    expect(recorded(servers(812), among([A], 820))?.lost).toBeUndefined();
  });

  it('reports a total loss if the outdated data is lost too', () => {
    const record = recorded(
      servers(812),
      among([B, C], 840),
      among([A], 820),
      servers(12, 'new-'),
    );
    expect(record?.lost?.highest.lastIndex).toBe(840);
    expect(record?.lost?.outdated).toBeUndefined();
  });

  it('clears the loss when the lost log leads again, not when its servers only join', () => {
    const outdated = [servers(812), among([B, C], 840), among([A], 820)];
    const back = among([B, C], 841);
    expect(recorded(...outdated, back)).toMatchObject({
      highest: { lastIndex: 841 },
    });
    expect(recorded(...outdated, back)?.lost).toBeUndefined();
    expect(recorded(...outdated, servers(850), back)?.lost).toBeDefined();
    expect(
      recorded(servers(812), servers(23, 'new-'), servers(813))?.lost,
    ).toBeUndefined();
  });

  it('ignores a server that still claims leadership after a halt', () => {
    const record = recorded(servers(812), among([B, C], 840), among([A], 820));
    const both = among([A], 821);
    const probes = both.probes as Map<string, ConsulProbe>;
    const [[uid, halted]] = among([B, C], 841).probes as typeof probes;
    probes.set(uid, halted);
    const next = nextRaftRecord(record, both);
    expect(next).toMatchObject({ highest: { nodeId: A, lastIndex: 821 } });
    expect(next?.lost).toBe(record!.lost);
  });

  it('clears the loss if a repair excluded the other servers, unless all data is gone', () => {
    const leftOut = [B, C];
    const until = [servers(812), among([B, C], 840)];
    const repaired = { ...among([A], 820), leftOut };
    expect(recorded(...until, repaired)?.lost).toBeUndefined();
    const empty = { ...servers(12, 'new-'), leftOut };
    expect(recorded(...until, empty)?.lost).toBeDefined();
  });

  it('reports the larger of two losses', () => {
    const record = recorded(
      servers(812),
      servers(23, 'new-'),
      servers(12, 'newer-'),
    );
    expect(record?.lost?.highest.lastIndex).toBe(812);
  });

  it('takes no snapshot for a restore', () => {
    const record = recorded(servers(812), servers(23, 'new-'));
    const repaired = withSnapshots(servers(30, 'new-'), 25, 25, 25);
    expect(nextRaftRecord(record, repaired)?.lost).toBe(record!.lost);
    const single = recorded(among([A], 812), among([A], 23, 'new-'));
    const saved = withSnapshots(among([A], 25, 'new-'), 25);
    expect(nextRaftRecord(single, saved)?.lost).toBe(single!.lost);
  });

  it('keeps a loss of all data when a repair excludes servers of the emptied cluster', () => {
    const emptied = [servers(812), servers(23, 'new-')];
    const leftOut = [B, C].map(id => `new-${id}`);
    const record = recorded(...emptied, among([B, C], 900, 'new-'), {
      ...among([A], 30, 'new-'),
      leftOut,
    });
    expect(record?.lost).toEqual(recorded(...emptied)?.lost);
  });

  it('reports outdated data until the loss is accepted, regardless of snapshots', () => {
    const record = recorded(servers(812), among([B, C], 840), among([A], 820));
    const later = withSnapshots(among([A], 900), 890);
    expect(nextRaftRecord(record, later)?.lost).toBeDefined();
    later.statefulSet.annotations = { [ANNOTATION_ACCEPTED_LOSS]: LATER };
    expect(nextRaftRecord(record, later)?.lost).toBeUndefined();
  });

  it('clears the loss once it is accepted, but not by an earlier acceptance', () => {
    const record = recorded(servers(812), servers(23, 'new-'));
    const accepted = servers(24, 'new-');
    accepted.statefulSet.annotations = { [ANNOTATION_ACCEPTED_LOSS]: LATER };
    expect(nextRaftRecord(record, accepted)?.lost).toBeUndefined();
    accepted.statefulSet.annotations = {
      [ANNOTATION_ACCEPTED_LOSS]: '2026-11-22T14:00:00Z',
    };
    expect(nextRaftRecord(record, accepted)?.lost).toBeDefined();
  });

  it.each([
    '2026-11-22T15:00:30Z',
    '2026-11-22T23:00:00Z',
    '2099-01-01T00:00:00Z',
  ])('never lets the earlier annotation %s cover a loss', value => {
    const at = (now: string, accepted = value) => {
      const inputs = { ...servers(23, 'new-'), now };
      inputs.statefulSet.annotations = { [ANNOTATION_ACCEPTED_LOSS]: accepted };
      return inputs;
    };
    const record = recorded(servers(812), at(LATER));
    expect(record?.lost).toBeDefined();
    expect(nextRaftRecord(record, at(value))?.lost).toBeDefined();
    expect(nextRaftRecord(record, at(LATER, LATER))?.lost).toBeUndefined();
  });

  it('ignores an acceptance in the future, and reports that', () => {
    const record = recorded(servers(812), servers(23, 'new-'));
    const inputs = servers(24, 'new-');
    inputs.statefulSet.annotations = { [ANNOTATION_ACCEPTED_LOSS]: '2099' };
    const raft = nextRaftRecord(record, inputs);
    expect(assessApp({ ...inputs, raft }, 1).verdict).toMatchObject({
      reason: 'RecreatedEmpty',
      sentence: expect.stringContaining('its time is in the future'),
    });
  });

  it('accepts the loss with the suggested command, whenever this backend saw the loss', () => {
    const inputs = loadFixture('consul-recreated-empty');
    const lost = { ...inputs.raft!.lost!, at: '2026-12-17T06:45:10.500Z' };
    const record = { ...inputs.raft!, lost };
    expect(nextRaftRecord(record, inputs)?.lost).toBeDefined();
    const { command } = assessApp(inputs, 1).verdict.next!;
    inputs.statefulSet.annotations = annotatedBy(
      command!,
      'ada',
      '2026-12-17T06:45:10Z',
    );
    expect(nextRaftRecord(record, inputs)?.lost).toBeUndefined();
  });

  it('learns nothing from servers that are empty, or have no leader', () => {
    const inputs = servers(812);
    for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
      probe.leader = '';
    }
    expect(nextRaftRecord(undefined, inputs)).toBeUndefined();
    const record = recorded(servers(812));
    for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
      probe.raftServers = [];
      probe.peers = [];
      probe.raft = { state: 'Follower', lastLogIndex: 0 };
    }
    expect(nextRaftRecord(record, inputs)).toBe(record);
  });
});
