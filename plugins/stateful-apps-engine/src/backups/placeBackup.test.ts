import { ConsulModel } from '../status/records/__testUtils__/ConsulModel';
import { nextRaftRecord } from '../status/records/nextRaftRecord';
import { marksOfBackup, marksOfUpload } from './lossBeforeBackup';
import { lossAfterRestore, originOf, placeBackup } from './placeBackup';
import { expiredBackups } from './retention';

const factsOf = (consul: ConsulModel) => ({
  ...consul.observe().inputs(),
  raft: consul.record,
});

/** A backup of the present data, as the backend would save it. */
function backUp(consul: ConsulModel, backups: any[], restored?: any): any {
  const inputs = factsOf(consul);
  const [{ nodeId, clusterId }] = inputs.probes.values() as Iterable<any>;
  const snapshot = { nodeId, clusterId, index: consul.index };
  const backup = {
    id: inputs.now,
    createdAt: inputs.now,
    setUid: inputs.statefulSet.uid,
    owners: [],
    trigger: 'schedule',
    counts: { keys: 1 },
    snapshot: { sha256: inputs.now },
    consul: { ...snapshot, nodeIds: [nodeId] },
    ...marksOfBackup({ inputs, snapshot, backups, restored }),
  };
  backups.unshift(backup);
  return backup;
}

const uploadOf = ({ consul: { clusterId }, createdAt }): any => ({
  trigger: 'upload',
  createdAt,
  consul: { clusterId },
});

describe.each(['random', 'pinned', 'none'] as const)('cluster ID: %s', id => {
  function lost() {
    const consul = new ConsulModel({ id }).observe();
    const backups: any[] = [];
    const good = backUp(consul, backups);
    const empty = backUp(consul.loseAll(), backups);
    const place = it => placeBackup(it, backups, factsOf(consul));
    return { consul, backups, good, empty, place };
  }

  it('expects the first data through three losses', () => {
    const { consul, backups, place } = lost();
    backUp(consul.loseAll({ index: 15 }), backups);
    backUp(consul.loseAll({ index: 10 }), backups);
    expect(backups.map(place)).toEqual(['other', 'other', 'other', 'expected']);
  });

  it('expects the accepted data at the next loss', () => {
    const { consul, backups, place } = lost();
    backUp(consul.accept(), backups);
    consul.loseAll({ index: 10 });
    expect(backups.map(place)).toEqual(
      id === 'random'
        ? ['expected', 'expected', 'other']
        : ['expected', 'unknown', 'unknown'],
    );
  });

  it('places an upload only by its ID or its checksum', () => {
    const { good, empty, place } = lost();
    expect([good, empty].map(uploadOf).map(place)).toEqual(
      id === 'random' ? ['expected', 'other'] : ['unknown', 'unknown'],
    );
    const { snapshot } = good;
    expect(place({ ...uploadOf(good), snapshot })).toBe('expected');
  });

  it('marks the backups after an upload of the empty cluster, and keeps the last with the data', () => {
    const { consul, backups, good, empty } = lost();
    const facts = factsOf(consul);
    const plan = lossAfterRestore(uploadOf(empty), backups, facts);
    const restored = { ...plan, at: facts.now };
    for (let i = 0; i < 2; i++)
      expect(backUp(consul, backups, restored).isDuringLoss).toBe(true);
    const policy = { last: 1, daily: 0, weekly: 0, safetyDays: 0 };
    const now = Date.parse(backups[0].createdAt);
    expect(expiredBackups(backups, policy, now)).not.toContain(good);
  });

  it('does not call the data of a restored upload lost', () => {
    const { consul, backups, good, place } = lost();
    consul.restore({ data: 'original', index: 100 });
    const restored = { ...uploadOf(good), holds: 'unknown' };
    const later = backUp(consul, backups, {
      ...restored,
      at: factsOf(consul).now,
    });
    expect(place(later)).toBe(id === 'random' ? 'expected' : 'unknown');
  });

  it('calls the accepted data no loss, and asks if no ID names it', () => {
    const { consul, backups, empty } = lost();
    backUp(consul.accept(), backups);
    expect(lossAfterRestore(empty, backups, factsOf(consul)).holds).toBe(
      id === 'random' ? undefined : 'unknown',
    );
  });
});

it('marks an upload that has the emptied cluster’s ID', () => {
  const consul = new ConsulModel().observe();
  const empty = backUp(consul.loseAll(), []);
  const marks = { isDuringLoss: true, lostClusterId: 'original' };
  expect(marksOfUpload(consul.data, consul.record)).toMatchObject(marks);
  expect(marksOfUpload('original', consul.record)).toBeUndefined();
  expect(originOf({ clusterId: consul.data }, [empty])).toBe(empty);
  expect(originOf({ clusterId: 'original' }, [empty])).toBeUndefined();
});

it('still expects the lost ID after an undo', () => {
  const consul = new ConsulModel().observe().loseAll().observe();
  const empty = { data: consul.data, index: consul.index };
  const original = { data: 'original', index: 100 };
  consul.restore(original).observe().restore(empty).observe();
  const inputs = consul.inputs();
  const setUid = inputs.statefulSet.uid;
  inputs.emptied = {
    setUid,
    at: inputs.now,
    lostClusterId: 'original',
    bringsLoss: true,
  };
  consul.record = nextRaftRecord(consul.record, inputs);
  expect(consul.observe().verdict().reason).toBe('RecreatedEmpty');
  expect(consul.restore(original).observe().verdict().reason).toBe('Healthy');
});
