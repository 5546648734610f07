import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { ManualClock } from '../__testUtils__/ManualClock';
import { durationWarnings } from '../lib/durationSettings';
import { scheduleRetention } from './retention';

const DAY_MS = 86_400_000;
const configOf = retention =>
  new ConfigReader({ statefulApps: { history: { retention } } });

/** How many days of history the daily task keeps. */
async function keptDays(retention): Promise<number> {
  const clock = new ManualClock();
  const prune = jest.fn();
  await scheduleRetention({
    config: configOf(retention),
    scheduler: { scheduleTask: task => task.fn() },
    memories: [{ prune }],
    clock,
    logger: mockServices.logger.mock(),
  });
  const before = Date.parse(prune.mock.calls[0][0]);
  return before === 0 ? Infinity : (clock.now() - before) / DAY_MS;
}

describe('statefulApps.history.retention', () => {
  it.each([
    [undefined, 30],
    [' 180 Days ', 180],
    ['6 months', 180],
    ['P6M', 180],
    ['1w 3d', 10],
    [{ weeks: 2 }, 14],
    ['9000y', Infinity],
  ])('reads %j as %d days', async (value, days) => {
    expect(await keptDays(value)).toBe(days);
    expect(durationWarnings(configOf(value))).toEqual([]);
  });

  it.each([
    ['6M', /retention is "6M", which is ambiguous.*180d/],
    ['2000M', /ambiguous/],
    ['30d 60d', /added up/],
    ['0d', /less than one day.*180d/],
    ['6m', /less than one day/],
    [{ days: -30 }, /less than one day/],
  ])('deletes nothing for %j, and warns', async (value, warning) => {
    expect(await keptDays(value)).toBe(Infinity);
    expect(durationWarnings(configOf(value))).toEqual([
      expect.stringMatching(warning),
    ]);
  });

  it.each([30, 'forever', ['30d']])('names the setting for %j', value =>
    expect(keptDays(value)).rejects.toThrow(
      /^statefulApps\.history\.retention is .* not a duration/,
    ),
  );
});
