import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { ManualClock } from '../__testUtils__/ManualClock';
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
    ['P6M', 180],
    [{ weeks: 2 }, 14],
    ['9000y', Infinity],
  ])('reads %j as %d days', async (value, days) => {
    expect(await keptDays(value)).toBe(days);
  });

  it.each(['0d', '6m', { days: -30 }])('refuses %j as too short', value =>
    expect(keptDays(value)).rejects.toThrow(/less than 1d\. .*180d/),
  );

  it.each([30, 'forever', [['30d']], '6M', '2000M', '30d 60d', '6 months'])(
    'names the setting for %j',
    value =>
      expect(keptDays(value)).rejects.toThrow(
        /^statefulApps\.history\.retention is .* not a duration/,
      ),
  );
});
