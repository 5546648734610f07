import { canonicalQuantity } from './canonicalQuantity';

/** As a real cluster of version 1.34 shows them. */
describe('canonicalQuantity', () => {
  it.each([
    ['0', '0'],
    ['1', '1'],
    ['1000', '1k'],
    ['1024', '1024'],
    ['0.5', '500m'],
    ['.5', '500m'],
    ['-1500m', '-1500m'],
    ['1000m', '1'],
    ['1024Mi', '1Gi'],
    ['1000Mi', '1000Mi'],
    ['0.5Gi', '512Mi'],
    ['1.5Gi', '1536Mi'],
    ['2Ti', '2Ti'],
    ['10G', '10G'],
    ['1000M', '1G'],
    ['1e3', '1e3'],
    ['100e1', '1e3'],
  ])('%s is %s', (text, canonical) => {
    expect(canonicalQuantity(text)).toBe(canonical);
  });

  it.each(['', 'x', '10Gb', '1 Gi', '1ki', '1KI', '--1', '1e'])(
    '%j is none',
    text => {
      expect(canonicalQuantity(text)).toBeUndefined();
    },
  );
});
