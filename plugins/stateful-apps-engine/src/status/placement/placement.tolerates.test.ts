import { TolerationFacts } from '../../common';
import { tolerates } from './placement';

describe('tolerates', () => {
  const taint = { key: 'gpu', value: 'a', effect: 'NoSchedule' };

  it.each<[boolean, TolerationFacts]>([
    [true, { operator: 'Exists' }],
    [true, { key: 'gpu', operator: 'Exists', effect: 'NoSchedule' }],
    [true, { key: 'gpu', operator: 'Equal', value: 'a' }],
    [false, { key: 'gpu', operator: 'Equal', value: 'b' }],
    [false, { key: 'gpu', operator: 'Equal' }],
    [false, { key: 'gpu', operator: 'Exists', effect: 'NoExecute' }],
    [false, { key: 'disk', operator: 'Exists' }],
  ])('is %s of %j', (expected, toleration) => {
    expect(tolerates(toleration, taint)).toBe(expected);
  });
});
