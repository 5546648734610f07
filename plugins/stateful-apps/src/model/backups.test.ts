import { backupView } from '@stateful-apps/engine/testUtils';
import {
  readOpenRepair,
  writeOpenRepair,
} from '../features/operations/useOpenRepair';
import {
  commonPrefix,
  decodeValue,
  fitsOneRestore,
  hasNoKeys,
  longestGapMs,
  narrowDiff,
  previousBackup,
} from './backups';

const at = (minute: number) => new Date(minute * 60_000).toISOString();

describe('the link to a restore', () => {
  const app = { cluster: 'a', namespace: 'b', name: 'c' };

  it.each([
    {},
    { keys: ['a,b', 'c&d=e', ' ü/ '] },
    { prefix: 'a b/', safetyBackup: 'skip' },
  ])('keeps %j, and nothing of an earlier restore', scope => {
    const request = { repair: 'restore', backup: 'new', ...scope };
    const earlier = new URLSearchParams(
      'repair=restore&backup=old&key=x&prefix=y&safetyBackup=skip',
    );
    const query = writeOpenRepair(earlier, app, { request }).toString();
    expect(readOpenRepair(new URLSearchParams(query), app)).toEqual({
      request,
    });
  });

  it('is limited by the number and the length of the keys', () => {
    const fits = keys =>
      fitsOneRestore({ repair: 'restore', backup: 'b', keys });
    expect(fits(Array(100).fill('a'))).toBe(true);
    expect(fits(Array(101).fill('a'))).toBe(false);
    expect(fits(['ü'.repeat(700)])).toBe(false);
  });
});

describe('longestGapMs', () => {
  const run = (minute, state) => ({ startedAt: at(minute), state });

  it('does not count a failed attempt as a backup', () => {
    const runs = [run(30, 'succeeded'), run(20, 'failed'), run(5, 'succeeded')];
    expect(longestGapMs(runs, 31 * 60_000)).toBe(25 * 60_000);
  });

  it('counts the time until now', () => {
    expect(longestGapMs([run(1, 'failed')], 9 * 60_000)).toBe(8 * 60_000);
  });
});

describe('the changes of selected keys', () => {
  const items = [
    { key: 'a', change: 'added' },
    { key: 'b', change: 'removed' },
  ];

  it('are counted without the other keys', () => {
    expect(narrowDiff({ items }, ['b', 'same'])).toMatchObject({
      items: [items[1]],
      totals: { added: 0, changed: 0, removed: 1, unchanged: 1 },
    });
  });

  it('are unknown if a cut list lacks one of the keys', () => {
    expect(narrowDiff({ items, isTruncated: true }, ['z'])).toBeUndefined();
  });

  it('are requested by a prefix that splits no character', () => {
    expect(commonPrefix(['a/😀', 'a/😁'])).toBe('a/');
  });
});

describe('decodeValue', () => {
  it('takes a value that was cut inside a character for text', () => {
    const cut = Buffer.from('aé').subarray(0, 2).toString('base64');
    expect(decodeValue(cut, true)).toBe('a');
    expect(decodeValue(cut)).toBeUndefined();
  });
});

describe('hasNoKeys', () => {
  const totals = { added: 0, changed: 0, removed: 0, unchanged: 0 };

  it.each([
    [true, { totals }],
    [false, { totals: { ...totals, unchanged: 1 } }],
    [false, { totals, changes: { warnings: [{ code: 'held-keys' }] } }],
  ])('is %s for %j', (expected, diff) => {
    expect(hasNoKeys(diff)).toBe(expected);
  });
});

describe('previousBackup', () => {
  it('skips newer, emptied, foreign and failed backups', () => {
    const items = [
      backupView({ createdAt: at(9) }),
      backupView({ createdAt: at(4), afterLossAt: at(3) }),
      backupView({ createdAt: at(3), isForeign: true }),
      backupView({ createdAt: at(2), rehearsal: { code: 'Damaged' } }),
      backupView({ createdAt: at(1), id: 'good' }),
    ];
    expect(previousBackup(items, { createdAt: at(5) }).id).toBe('good');
    expect(previousBackup(items, { createdAt: at(1) })).toBeUndefined();
    const afterLossAt = at(0);
    const sameLoss = { ...items[0], id: 'same', createdAt: at(4), afterLossAt };
    expect(
      previousBackup([sameLoss, ...items], { createdAt: at(5), afterLossAt })
        .id,
    ).toBe('same');
  });
});
