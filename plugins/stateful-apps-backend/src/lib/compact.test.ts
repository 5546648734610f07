import { compact } from './compact';

describe('compact', () => {
  it('keeps the content, the identity and null prototypes', () => {
    const text =
      '{"uid":"a","labels":{"__proto__":"x"},"list":[{"n":1},null,["b"],true]}';
    const facts = JSON.parse(text);
    Object.setPrototypeOf(facts.labels, null);
    expect(compact(facts)).toBe(facts);
    expect(JSON.stringify(facts)).toBe(text);
    expect(Object.getPrototypeOf(facts.labels)).toBeNull();
  });

  it('keeps more strings than its table holds', () => {
    const names = Array.from({ length: 10_000 }, (_, n) => `pod-${n % 7000}`);
    expect(compact(names)).toEqual(names);
  });

  it('accepts frozen objects', () => {
    expect(compact(Object.freeze({ list: ['a'] }))).toEqual({ list: ['a'] });
  });
});
