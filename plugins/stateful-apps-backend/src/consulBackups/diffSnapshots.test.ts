import { buildSnapshot, keyRecord, streamOf } from '../__testUtils__/snapshots';
import { diffSnapshots } from './diffSnapshots';

async function diff(backup, live, options?) {
  const [saved, current] = await Promise.all(
    [backup, live].map(keys =>
      buildSnapshot(Object.entries(keys).map(([k, v]) => keyRecord(k, v))),
    ),
  );
  return diffSnapshots(
    { backup: () => streamOf(saved), live: () => streamOf(current) },
    options,
  );
}

const BACKUP = { 'a/gone': null, 'a/same': '1', b: 'old' };
const LIVE = { 'a/new': 'n', 'a/same': '1', b: 'x'.repeat(5000), c: '' };

describe('diffSnapshots', () => {
  it("does not add a repair's marker, which the restore deletes", async () => {
    const copy = { a: '1', 'stateful-apps/restored': 'run' };
    expect(await diff(copy, { a: '1' })).toMatchObject({
      items: [],
      totals: { added: 0, unchanged: 1 },
    });
  });

  it('lists names without values by default', async () => {
    const result = await diff(BACKUP, LIVE);
    expect(result.items).toEqual([
      { key: 'a/gone', change: 'added' },
      { key: 'a/new', change: 'removed' },
      { key: 'b', change: 'changed' },
      { key: 'c', change: 'removed' },
    ]);
    expect(result).toMatchObject({
      totals: { added: 1, changed: 1, removed: 2, unchanged: 1 },
      isTruncated: false,
      counts: { backup: { keys: 3 }, live: { keys: 4 } },
    });
  });

  it('limits the comparison to a prefix', async () => {
    const { totals } = await diff(BACKUP, LIVE, { prefix: 'a/' });
    expect(totals).toEqual({ added: 1, changed: 0, removed: 1, unchanged: 1 });
  });

  it('adds values on request, cut at 4 KiB', async () => {
    const { items } = await diff(BACKUP, LIVE, { values: true });
    expect(items.map(item => item.values)).toEqual([
      { backup: '', isTruncated: false },
      { live: btoa('n'), isTruncated: false },
      { backup: btoa('old'), live: btoa('x'.repeat(4096)), isTruncated: true },
      { live: '', isTruncated: false },
    ]);
  });

  it('lists 1000 changes with their values, removals before others, and counts all', async () => {
    const names = Array.from({ length: 2100 }, (_, at) => `k${10_000 + at}`);
    const side = (value, missing) =>
      Object.fromEntries(
        names.filter((_, at) => at % 3 !== missing).map(key => [key, value]),
      );
    const result = await diff(side('b', 0), side('l', 1), { values: true });
    expect(result.items.map(item => item.key)).toEqual(
      names.filter((_, at) => at % 3 === 0 || (at % 3 === 2 && at < 900)),
    );
    expect(result.items[599].values).toMatchObject({
      backup: btoa('b'),
      live: btoa('l'),
    });
    expect(result).toMatchObject({
      totals: { added: 700, changed: 700, removed: 700, unchanged: 0 },
      isTruncated: true,
    });
  });
});
