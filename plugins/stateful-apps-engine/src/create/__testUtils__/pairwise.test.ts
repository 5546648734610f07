import * as fc from 'fast-check';
import { checkAppName } from '../../common';
import { createCases } from './createCases';
import { pairwise } from './pairwise';

describe('pairwise', () => {
  it('covers every pair of values with far fewer rows than all combinations', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 4 }), {
          minLength: 2,
          maxLength: 6,
        }),
        sizes => {
          const choices = Object.fromEntries(
            sizes.map((size, n) => [
              n,
              Array.from({ length: size }, (_, i) => i),
            ]),
          );
          const rows = pairwise<Record<string, number>>(choices);
          for (const [a, of] of sizes.entries()) {
            for (let b = a + 1; b < sizes.length; b++) {
              const met = new Set(rows.map(row => `${row[a]} ${row[b]}`));
              expect(met.size).toBe(of * sizes[b]);
            }
          }
          expect(rows.length).toBeLessThanOrEqual(
            sizes.reduce((x, y) => x * y),
          );
          expect(pairwise<Record<string, number>>(choices)).toEqual(rows);
        },
      ),
      { numRuns: 50 },
    );
  });
});

describe('createCases', () => {
  it('returns uniquely named requests, few enough for a real cluster', () => {
    const cases = createCases({ cluster: 'one', namespace: 'course' });
    const names = cases.map(({ ref }) => ref.name);
    expect(new Set(names).size).toBe(cases.length);
    expect(names.flatMap(name => checkAppName(name) ?? [])).toEqual([]);
    expect(cases.length).toBeLessThan(60);
  });
});
