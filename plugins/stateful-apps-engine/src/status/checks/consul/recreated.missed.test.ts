import { loadFixture } from '../../../__fixtures__';
import { assessApp } from '../../assessApp';

it.each([
  [0, false],
  [60, true],
])(
  'gives a time range for a loss that was recorded %d minutes late: %s',
  (minutes, hasRange) => {
    const inputs = loadFixture('consul-recreated-empty');
    const { lost } = inputs.raft;
    lost.at = new Date(Date.parse(lost.at) + minutes * 60_000).toISOString();
    const { reason, sentence } = assessApp(inputs, 1).verdict;
    expect(reason).toBe('RecreatedEmpty');
    expect(/happened between \S+Z and \S+Z\.$/.test(sentence)).toBe(hasRange);
  },
);
