import { parseSchedule } from '../../lib/schedule';
import { longestIntervalMs } from './longestInterval';

it.each([
  ['90m', 1.5],
  ['*/15 * * * *', 0.25],
  ['0 */5 * * *', 5],
  ['0 9-17 * * *', 16],
  ['0 1,23 * * *', 22],
  ['0 3 * * 7', 7 * 24],
  ['0 3,15 * * 1-5', 60],
  ['0 0 1 * *', 31 * 24],
  ['0 0 31 * *', 61 * 24],
  ['0 0 1 * 1', 7 * 24],
  ['0 0 * 1-11 *', 32 * 24],
  ['0 0 29 2 *', 1461 * 24],
])('finds the longest interval of %s', (text, hours) => {
  expect(longestIntervalMs(parseSchedule(text)) / 3_600_000).toBe(hours);
});
