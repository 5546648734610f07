import { compareRecords } from './verify';

describe('compareRecords', () => {
  const seen = (...lines: string[]) =>
    new Set(lines.map(line => `nodes: ${line}`.trim()));

  it.each([
    ['the same at one index', seen('7 a', '9 b'), seen('8 x', '9 b'), 'same'],
    ['others at one index', seen('7 a'), seen('7 b', '8 a'), 'different'],
    ['seen at no index together', seen('7 a'), seen('8 a'), 'apart'],
    ['one that does not tell all', seen('7 a'), seen(''), 'untold'],
    // The differing records have been rewritten since.
    ['the same after all', seen('7 a', '9 b'), seen('7 c', '9 b'), 'same'],
  ])('%s', (_, one, other, expected) => {
    expect([...compareRecords(one, other)]).toEqual([['nodes', expected]]);
    expect([...compareRecords(other, one)]).toEqual([['nodes', expected]]);
  });

  it('compares each kind separately', () => {
    const one = new Set(['nodes: 7 a', 'keys and values: 9 b']);
    const other = new Set(['nodes: 7 a', 'keys and values: 9 c']);
    expect([...compareRecords(one, other)]).toEqual([
      ['nodes', 'same'],
      ['keys and values', 'different'],
    ]);
  });
});
