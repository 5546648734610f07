import { Index } from './ObjectIndex';

describe('Index', () => {
  it.each([1, 3, 16, 17, 40])(
    'adds, replaces and removes %i objects under one key',
    length => {
      const index = new Index<{ uid: string; isNew?: true }>(() => ['key']);
      const objects = Array.from({ length }, (_, n) => ({ uid: `uid-${n}` }));
      for (const object of objects) index.add(object);
      index.get('key').reverse();
      expect(index.get('key')).toEqual(objects);

      const [first, ...rest] = objects;
      index.add({ ...first, isNew: true });
      expect(index.get('key')).toEqual([{ ...first, isNew: true }, ...rest]);

      index.remove(first);
      expect(index.get('key')).toEqual(rest);
      for (const object of rest) index.remove(object);
      expect(index.get('key')).toEqual([]);
    },
  );
});
