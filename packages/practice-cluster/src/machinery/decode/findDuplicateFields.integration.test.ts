import { findDuplicateFields } from './findDuplicateFields';

describe('findDuplicateFields', () => {
  it.each([
    ['{"a":1,"b":{"a":2},"c":[{"a":3},{"a":4}]}', []],
    ['{"a":1,"a":2}', ['a']],
    ['{"a":{"b":[{"c":1},{"c":2,"d":0,"c":3}]}}', ['a.b[1].c']],
    ['{"a":"}{\\"a\\":[,","b":"\\\\","a":0}', ['a']],
    ['{"a":["a","a"],"b":"a"}', []],
    ['{"\\u0061":1,"a":2}', ['a']],
    ['[]', []],
    ['"a"', []],
  ])('%s', (json, duplicates) => {
    expect([...findDuplicateFields(json)]).toEqual(duplicates);
  });
});
