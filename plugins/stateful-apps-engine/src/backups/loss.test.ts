import { consulInputs } from '../status/__testUtils__/consulInputs';
import { nextRaftRecord } from '../status/records/nextRaftRecord';
import { recoveryOffer, survivingServers } from './loss';
import { lossBeforeBackup } from './lossBeforeBackup';
import { isForeignBackup } from './ownership';
import { placeBackup } from './placeBackup';

const at = (minute: number) =>
  new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString();
const mark = (lastIndex: number, nodeId: string) => ({
  lastIndex,
  lastTerm: 2,
  nodeId,
  ordinal: 0,
  at: at(0),
});

function backup(minute: number, more: any = {}): any {
  const { index = 100, nodeIds = ['old'], keys = 5, ...rest } = more;
  return {
    id: `b${minute}`,
    setUid: 'set',
    trigger: 'schedule',
    createdAt: at(minute),
    consul: { index, nodeIds },
    counts: { keys },
    ...rest,
  };
}

/** A cluster whose only server is `nodeId`. */
function inputsOf(nodeId?: string, more: any = {}): any {
  const { lostAt, uid = 'set', acceptedAt, highest = 150 } = more;
  return {
    now: at(60),
    pods: [],
    probes: new Map(),
    statefulSet: {
      uid,
      annotations: { 'stateful-apps.io/accepted-loss': acceptedAt },
    },
    raft: nodeId && {
      servers: [{ nodeId }],
      highest: mark(highest, nodeId),
      lost: lostAt && { at: lostAt, highest: mark(150, 'old') },
    },
  };
}

describe('lossBeforeBackup', () => {
  const flagged = backup(30, {
    index: 20,
    nodeIds: ['new'],
    afterLossAt: at(20),
    isDuringLoss: true,
  });
  const fresh = { index: 30, nodeId: 'new' };
  const young = { highest: 30 };

  it.each<[string, any, string | undefined]>([
    ['the first backup', { backups: [] }, undefined],
    ['a cluster that goes on', {}, undefined],
    [
      'servers that were all replaced one by one',
      { inputs: inputsOf('new'), snapshot: { index: 200, nodeId: 'new' } },
      undefined,
    ],
    [
      'a StatefulSet recreated on its PVCs',
      { inputs: inputsOf('old', { uid: 'other' }) },
      undefined,
    ],
    [
      'a lagging survivor',
      { snapshot: { index: 90, nodeId: 'old', isStale: true } },
      undefined,
    ],
    [
      'an upload with a higher index',
      { backups: [backup(20, { trigger: 'upload', index: 999 }), backup(10)] },
      undefined,
    ],
    [
      'a detected loss',
      { inputs: inputsOf('new', { lostAt: at(20) }), snapshot: fresh },
      at(20),
    ],
    [
      'a loss that is not detected yet',
      { snapshot: fresh, backups: [] },
      at(60),
    ],
    [
      'a loss that a racing backup has named',
      {
        inputs: inputsOf('new', { lostAt: at(31) }),
        snapshot: fresh,
        backups: [flagged],
      },
      at(20),
    ],
    [
      'a loss with the database lost too',
      { inputs: inputsOf(), snapshot: fresh },
      at(60),
    ],
    [
      'a loss of servers with fixed node IDs',
      { snapshot: { index: 30, nodeId: 'old' } },
      at(60),
    ],
    [
      'a recreated StatefulSet whose index has overtaken the old one',
      {
        inputs: inputsOf('new', { uid: 'other' }),
        snapshot: { index: 500, nodeId: 'new' },
      },
      at(60),
    ],
    [
      'an accepted loss',
      { inputs: inputsOf('new', young), snapshot: fresh, backups: [flagged] },
      at(20),
    ],
    [
      'a restore that the status has not noticed yet',
      {
        inputs: inputsOf('new', { lostAt: at(20) }),
        snapshot: fresh,
        backups: [flagged],
        restored: { at: at(40) },
      },
      undefined,
    ],
    [
      'a restore that was undone',
      {
        inputs: inputsOf('new', young),
        snapshot: fresh,
        restored: { at: at(40), afterLossAt: at(20) },
      },
      at(20),
    ],
    [
      'a quorum repair of the emptied cluster',
      {
        inputs: inputsOf('new', { lostAt: at(20) }),
        snapshot: fresh,
        restored: { at: at(40), repairedFrom: at(35) },
      },
      at(20),
    ],
    [
      'a rebuild whose own loss the status still has',
      {
        inputs: inputsOf('new', { lostAt: at(37) }),
        snapshot: { index: 200, nodeId: 'new' },
        restored: { at: at(40), repairedFrom: at(35) },
      },
      undefined,
    ],
    [
      'a loss after a restore',
      {
        inputs: inputsOf('new', { lostAt: at(50) }),
        snapshot: fresh,
        restored: { at: at(40) },
      },
      at(50),
    ],
  ])('%s', (_name, facts, expected) => {
    expect(
      lossBeforeBackup({
        inputs: inputsOf('old'),
        snapshot: { index: 150, nodeId: 'old' },
        backups: [backup(10)],
        ...facts,
      }),
    ).toBe(expected);
  });

  it('ends with a restore that only the status detected', () => {
    const inputs = inputsOf('new', young);
    const facts = { inputs, snapshot: fresh, backups: [flagged] };
    inputs.raft.restoredAt = at(10);
    expect(lossBeforeBackup(facts)).toBe(at(20));
    inputs.raft.restoredAt = at(35);
    expect(lossBeforeBackup(facts)).toBeUndefined();
  });

  it('ends with a restore by hand that follows a repair of the emptied cluster', () => {
    const inputs = inputsOf('new', young);
    const restored = { at: at(40), afterLossAt: at(20), repairedFrom: at(35) };
    const facts = { inputs, snapshot: fresh, backups: [flagged], restored };
    inputs.raft.restoredAt = at(39);
    expect(lossBeforeBackup(facts)).toBe(at(20));
    inputs.raft.restoredAt = at(45);
    expect(lossBeforeBackup(facts)).toBeUndefined();
  });
});

describe('placeBackup without a cluster ID', () => {
  const lacksLostData = (it, raft): boolean =>
    placeBackup(it, [], { ...inputsOf(), raft }) === 'other';
  const { raft } = inputsOf('new', { lostAt: at(50) });

  it('recognizes a backup of the emptied cluster that has no mark', () => {
    expect(lacksLostData(backup(49, { nodeIds: ['new'] }), raft)).toBe(true);
    expect(lacksLostData(backup(49), raft)).toBe(false);
  });

  it('knows the lost servers if the cluster ID showed the loss late', () => {
    const late = {
      ...raft,
      clusterId: { id: 'lost', holders: [{ nodeId: 'old' }] },
      lost: { at: at(50), highest: mark(900, 'new') },
    };
    expect(lacksLostData(backup(49, { nodeIds: ['new'] }), late)).toBe(true);
  });

  it('goes by the first of two losses', () => {
    const between = backup(30, { afterLossAt: at(20), nodeIds: ['second'] });
    const lost = { ...raft.lost, first: { ...raft.lost, at: at(20) } };
    expect(lacksLostData(between, raft)).toBe(false);
    expect(lacksLostData(between, { ...raft, lost })).toBe(true);
  });

  it('accepts the last good backup if the node IDs are fixed', () => {
    const inputs = inputsOf('old', { lostAt: at(50) });
    expect(lacksLostData(backup(10), inputs.raft)).toBe(false);
    expect(
      recoveryOffer(inputs, { reason: 'RecreatedEmpty' }, [backup(10)]),
    ).toMatchObject({ backupId: 'b10' });
  });
});

describe('recoveryOffer', () => {
  const offer = (backups: any[], more = {}) =>
    recoveryOffer(
      inputsOf('new', { lostAt: at(50), ...more }),
      { reason: 'RecreatedEmpty' },
      backups,
    );
  const afterFirstLoss = { afterLossAt: at(20), nodeIds: ['second'] };

  it('says how much is lost', () => {
    expect(offer([backup(46)])).toEqual({
      backupId: 'b46',
      lostAt: at(50),
      message: expect.stringMatching(
        /4 min before.*Writes after the backup are lost/,
      ),
    });
  });

  it.each([
    [{ b46: ['failed'] }, 'b40', 'The newer backup b46 failed'],
    [{ b46: ['not-tested', 'failed'] }, 'b40', 'The newer backup b46 failed'],
    [{ b46: ['passed', 'failed'] }, 'b46', 'are lost\\.$'],
    [{ b46: ['not-tested'] }, 'b46', 'are lost\\.$'],
    [{ b46: ['failed'], b40: ['failed'] }, 'b46', 'no other backup has'],
  ])('with the tests %j, is %s', (results, backupId, message) => {
    const tests = Object.entries(results).flatMap(([copy, states]) =>
      states.map(state => ({ copy, state })),
    );
    expect(
      recoveryOffer(
        { ...inputsOf('new', { lostAt: at(50) }), restoreTests: { tests } },
        { reason: 'RecreatedEmpty' },
        [backup(46), backup(40)],
      ),
    ).toMatchObject({ backupId, message: expect.stringMatching(message) });
  });

  it('is offered for AllLost, and for no other status', () => {
    const inputs = inputsOf('old');
    const backups = [backup(10)];
    expect(
      recoveryOffer(inputs, { reason: 'AllLost', since: at(55) }, backups),
    ).toMatchObject({ backupId: 'b10', lostAt: at(55) });
    for (const reason of ['Healthy', 'QuorumLost'] as const) {
      expect(recoveryOffer(inputs, { reason }, backups)).toBeUndefined();
    }
  });

  it.each<[string, any]>([
    ['from after the loss', backup(55, { afterLossAt: at(50) })],
    ['that raced with the detection', backup(49, { nodeIds: ['new'] })],
    ['that was uploaded', backup(40, { trigger: 'upload' })],
    ['from after an unresolved earlier loss', backup(30, afterFirstLoss)],
    ['of a lagging survivor', backup(45, { trigger: 'quorum-lost', index: 9 })],
  ])('skips a backup %s', (_name, newer) => {
    expect(offer([newer, backup(10)])?.backupId).toBe('b10');
  });

  it('warns if it skips newer backups that have keys', () => {
    expect(offer([backup(30, afterFirstLoss), backup(10)])?.message).toContain(
      `Newer backups with keys exist, up to ${at(30)}`,
    );
  });

  it('offers nothing without a backup from before the loss', () => {
    expect(offer([backup(55)])).toBeUndefined();
  });

  it('prefers a survivor that is ahead, with a warning', () => {
    const survivor = backup(45, { trigger: 'quorum-lost', index: 140 });
    expect(offer([survivor, backup(10)])).toMatchObject({
      backupId: 'b45',
      message: expect.stringContaining('surviving server'),
    });
  });

  it('keeps to the new data after an accepted loss or a recreation', () => {
    const newer = backup(30, afterFirstLoss);
    const accepted = { acceptedAt: at(25) };
    expect(offer([newer, backup(10)], accepted)?.backupId).toBe('b30');
    const ofEarlierSet = backup(10, { setUid: 'earlier' });
    expect(offer([newer, ofEarlierSet])?.backupId).toBe('b30');
    const empty = backup(30, { ...afterFirstLoss, keys: 0 });
    expect(offer([empty, ofEarlierSet])).toMatchObject({
      backupId: 'b10',
      message: expect.stringContaining('earlier StatefulSet'),
    });
  });
});

describe('survivingServers', () => {
  it('ends with a known server that is too slow to answer probes', () => {
    const { inputs, probes } = consulInputs();
    inputs.raft = nextRaftRecord(undefined, inputs);
    inputs.incarnations = probes.map(({ podUid, nodeId }, ordinal) => ({
      podUid: ordinal === 1 ? 'a replaced pod' : podUid,
      nodeId,
      claimUids: {},
    }));
    inputs.probes = new Map([[probes[2].podUid, probes[2]]]);
    expect(survivingServers(inputs).map(it => it.ordinal)).toEqual([2, 0]);
  });

  it('puts the longest log first and omits new servers', () => {
    const { inputs, probes } = consulInputs();
    inputs.raft = nextRaftRecord(undefined, inputs);
    probes[1].raft!.lastLogIndex! += 10;
    probes[2].raft!.lastLogIndex! += 20;
    probes[2].nodeId = 'a new server';
    expect(survivingServers(inputs).map(({ nodeId }) => nodeId)).toEqual([
      probes[1].nodeId,
      probes[0].nodeId,
    ]);
  });
});

describe('isForeignBackup', () => {
  const app = { cluster: 'c', namespace: 'n', name: 'consul' };

  it.each<[string, any, string[], boolean]>([
    ['the same StatefulSet with a new owner', { setUid: 'a' }, ['x'], false],
    ['a recreated one of the same owner', {}, ['X'], false],
    ['a recreated one of another owner', {}, ['y'], true],
    [
      'a recreated one with an additional owner',
      { owners: ['x', 'y'] },
      ['x'],
      true,
    ],
    ['a recreated one without owners', { owners: [] }, [], true],
    ['another app', { ref: { ...app, name: 'other' } }, ['x'], true],
  ])('%s', (_name, now, owners, expected) => {
    const present = { ref: app, setUid: 'b', owners: ['x'], ...now };
    if (now.setUid) present.owners = ['y'];
    expect(isForeignBackup({ app, setUid: 'a', owners }, present)).toBe(
      expected,
    );
  });
});
