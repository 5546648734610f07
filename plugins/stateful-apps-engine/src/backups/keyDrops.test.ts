import { backupBeforeDrop } from './keyDrops';
import { findMissingData } from './missingData';
import { expiredBackups } from './retention';

const HOUR = 3_600_000;
const at = (hour: number) =>
  new Date(Date.UTC(2026, 0, 1) + hour * HOUR).toISOString();
const ONLY_ONE = { last: 1, daily: 0, weekly: 0, safetyDays: 7 };

function backup(hour: number, keys: number, more = {}): any {
  return {
    id: `b${hour}`,
    createdAt: at(hour),
    setUid: 'set',
    owners: [],
    trigger: 'schedule',
    consul: { nodeIds: ['old'] },
    counts: { keys },
    ...more,
  };
}

/** Saves and prunes one backup for each count, as the backend does. Newest first. */
function history(counts: number[], { policy = ONLY_ONE, hours = 1 } = {}) {
  let kept = [];
  for (const [position, keys] of counts.entries()) {
    const next = backup(position * hours, keys);
    kept.unshift({ ...next, beforeDrop: backupBeforeDrop(next, kept) });
    const expired = expiredBackups(kept, policy, Date.parse(next.createdAt));
    kept = kept.filter(it => !expired.includes(it));
  }
  return kept;
}

const keysOf = backups => backups.map(it => it.counts.keys);

function missing(backups, more: any = {}) {
  const { uid = 'set', nodeId = 'old', hour = 100, acceptedAt } = more;
  const annotations = { 'stateful-apps.io/accepted-loss': acceptedAt };
  const facts: any = {
    now: at(hour),
    statefulSet: { uid, annotations, creationTimestamp: at(50) },
    raft: nodeId ? { servers: [{ nodeId }] } : undefined,
  };
  return findMissingData(facts, backups);
}

describe('a drop in keys', () => {
  it.each([
    [301, 1, true],
    [1000, 700, true],
    [5, 0, true],
    [14, 5, true],
    [8, 3, true],
    [1000, 800, false],
    [12, 8, false],
    [1, 0, false],
  ])('from %i to %i is reported: %s', (before, after, isReported) => {
    expect(missing(history([before, after]))?.backupId).toBe(
      isReported ? 'b0' : undefined,
    );
  });

  it('keeps the last backup before it, also when other keys follow', () => {
    const kept = history([305, 301, ...Array(26).fill(1), 200, 400, 500]);
    expect(keysOf(kept)).toEqual([500, 1, 301]);
    expect(missing(kept)).toBeUndefined();
  });

  it('keeps the backup from before a deletion that began slowly', () => {
    const policy = { ...ONLY_ONE, last: 3 };
    const kept = history([300, 240, ...Array(26).fill(1)], { policy });
    expect(keysOf(kept)).toEqual([1, 1, 1, 1, 240, 300]);
  });

  it('is found if a deletion spans several backups, but not in a slow decline', () => {
    const counts = [300, 280, 260, 240, 220];
    const policy = { ...ONLY_ONE, last: 24 };
    expect(missing(history(counts, { policy }))?.message).toContain(
      'from 300 to 220',
    );
    expect(missing(history(counts, { policy, hours: 24 }))).toBeUndefined();
  });

  it('keeps the ten latest drops of a queue, and the largest', () => {
    const kept = history([5000, ...Array(40).fill([1, 100]).flat()]);
    expect(kept).toHaveLength(23);
    expect(keysOf(kept)).toContain(5000);
  });

  it('ignores uploads, a lagging survivor, another cluster and a restore', () => {
    const full = backup(0, 300);
    for (const more of [
      { trigger: 'upload' },
      { trigger: 'quorum-lost' },
      { setUid: 'other' },
      { afterLossAt: at(1) },
      { counts: undefined },
    ]) {
      expect(backupBeforeDrop(backup(2, 1, more), [full])).toBeUndefined();
    }
    expect(backupBeforeDrop(backup(2, 1), [full], at(1))).toBeUndefined();
    const uncounted = backup(1, 0, { counts: undefined });
    expect(backupBeforeDrop(backup(2, 1), [uncounted, full])?.id).toBe('b0');
  });

  it('ignores a newer backup that was saved first', () => {
    expect(backupBeforeDrop(backup(1, 1), [backup(2, 300)])).toBeUndefined();
  });

  it.each([1, 300])(
    'names a backup that was saved late, after one with %i keys',
    keys => {
      const first = backup(0, keys);
      const late = backup(1, 300, { verifiedAt: at(3) });
      const after = backup(2, 1);
      after.beforeDrop = backupBeforeDrop(after, [first]);
      const all = [backup(4, 1), after, late, first];
      expect(missing(all)).toMatchObject({ backupId: 'b1', since: at(2) });
      const expired = expiredBackups(all, ONLY_ONE, Date.parse(at(4)));
      expect(expired).toEqual([first]);
    },
  );

  it('is reported until the loss is accepted, or for 30 days', () => {
    const kept = history([301, 1, 1, 2]);
    expect(missing(kept, { acceptedAt: at(0) })?.since).toBe(at(1));
    expect(missing(kept, { acceptedAt: at(1) })).toBeUndefined();
    expect(missing(kept, { hour: 31 * 24 })).toBeUndefined();
  });
});

describe('a recreated StatefulSet', () => {
  const recreated = { uid: 'new', nodeId: 'new' };
  const full = backup(0, 300);
  const own = (keys, more = {}) =>
    backup(60, keys, { setUid: 'new', afterLossAt: at(60), ...more });

  it.each([
    ['has no backup', [full]],
    ['has backed up a few keys', [own(2), full]],
    ['follows an almost empty one', [own(1, { setUid: 'between' }), full]],
    ['lacks config entries', [backup(0, 0, { counts: { configEntries: 4 } })]],
  ])('points to the earlier backup if it %s', (_, backups) => {
    expect(missing(backups, recreated)).toMatchObject({
      reason: 'Recreated',
      backupId: 'b0',
    });
  });

  it.each([
    ['kept its PVCs', [full], { nodeId: 'old' }],
    ['has not been probed', [full], { nodeId: '' }],
    ['was restored', [own(20, { afterLossAt: undefined }), full], {}],
    ['was filled again', [own(290), full], {}],
    ['had no data', [backup(0, 0)], {}],
    ['is accepted as it is', [full], { acceptedAt: at(51) }],
  ])('reports nothing if it %s', (_, backups, more) => {
    expect(missing(backups, { ...recreated, ...more })).toBeUndefined();
  });
});
