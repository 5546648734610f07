import { compareRestored } from './diff';

const TYPES = ['keys', 'tokens', 'policies', 'configEntries'];

function digest({ counts = {}, tombstones = {}, ...records }: any = {}): any {
  return {
    index: 10,
    counts,
    nodes: [],
    tombstones: new Map(Object.entries(tombstones)),
    records: Object.fromEntries(
      TYPES.map(type => [type, new Map(Object.entries(records[type] ?? {}))]),
    ),
  };
}

const record = (text, modifyIndex = 5) => ({ digest: text, modifyIndex });
const compare = (backup, live) =>
  compareRestored(digest(backup), digest(live), {
    restoredAtIndex: 20,
    withNames: true,
  });

describe('compareRestored', () => {
  it.each(TYPES)('fails for %s that are missing, differ or remain', type => {
    const { isMatch, problems, notes } = compare(
      { [type]: { a: record('1'), b: record('1'), same: record('1') } },
      { [type]: { b: record('2', 20), c: record('1'), same: record('1') } },
    );
    expect({ isMatch, notes }).toEqual({ isMatch: false, notes: [] });
    expect(problems).toEqual([
      expect.stringContaining('that are missing: 1 ("a").'),
      expect.stringContaining('that differ from the backup: 1 ("b").'),
      expect.stringContaining('that the restore did not remove: 1 ("c").'),
    ]);
  });

  it('accepts what clients or Consul wrote after the restore', () => {
    expect(
      compare(
        { keys: { a: record('1') } },
        { keys: { a: record('2', 21) }, tokens: { t: record('1', 22) } },
      ),
    ).toEqual({
      isMatch: true,
      problems: [],
      notes: [
        'Keys written after the restore: 1 ("a").',
        'Tokens written after the restore: 1 ("t").',
      ],
    });
  });

  it('accepts a missing key only if a later tombstone covers it', () => {
    const keys = { 'a/1': record('1'), b: record('1'), c: record('1') };
    const result = compare(
      { keys, policies: { b: record('1') } },
      { tombstones: { 'a/': 21, b: 21, c: 20 } },
    );
    expect(result.notes).toEqual([
      'Keys deleted after the restore: 2 ("a/1", "b").',
    ]);
    expect(result.problems).toEqual([
      'Keys that are missing: 1 ("c").',
      'Policies that are missing: 1 ("b").',
    ]);
  });

  it('accepts that a token expired', () => {
    const tokens = { t: { ...record('1'), isEphemeral: true } };
    expect(compare({ tokens }, {})).toMatchObject({
      isMatch: true,
      notes: ['Tokens that expired or logged out: 1 ("t").'],
    });
  });

  it('only reports the counts of other types', () => {
    expect(
      compare(
        { counts: { authMethods: 2, roles: 1, indexes: 3 } },
        { counts: { roles: 1, indexes: 9 } },
      ),
    ).toMatchObject({
      isMatch: true,
      notes: ['Records of type authMethods: 2 in the backup, 0 now.'],
    });
  });
});
