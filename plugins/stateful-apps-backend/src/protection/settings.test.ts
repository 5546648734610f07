import { ConfigReader } from '@backstage/config';
import { readBackupSettings, scheduleWarnings } from './settings';

const read = backups =>
  readBackupSettings(
    new ConfigReader({
      permission: { enabled: true },
      statefulApps: { backups: { enabled: true, clusters: [], ...backups } },
    }),
  );

describe('statefulApps.backups.schedule', () => {
  const sixHours = { type: 'interval', ms: 6 * 3_600_000 };

  it.each([
    [undefined, sixHours],
    ['', sixHours],
    ['off', { type: 'off' }],
    [false, { type: 'off' }],
    [{ hours: 6 }, sixHours],
    [{ months: 1 }, { type: 'interval', ms: 30 * 86_400_000 }],
    [{ frequency: { hours: 6 }, timeout: { minutes: 5 } }, sixHours],
    [{ frequency: 'PT6H' }, sixHours],
    [{ frequency: { hours: '5', minutes: 60 } }, sixHours],
    [
      { frequency: { cron: '0 3 * * *' } },
      { type: 'cron', expression: '0 3 * * *' },
    ],
    [{ frequency: { trigger: 'manual' } }, { type: 'off' }],
  ])('reads %j', (schedule, parsed) => {
    expect(read({ schedule }).schedule?.parsed).toEqual(parsed);
  });

  it.each([
    [['6h']],
    [{ every: { hours: 6 } }],
    [{ frequency: {} }],
    [{ frequency: '6h', timezone: 'CET' }],
    [{ cron: '0 3 * * *', timezone: 'CET' }],
  ])('quotes %j as it is written', schedule => {
    expect(scheduleWarnings(read({ schedule }))).toEqual([
      expect.stringContaining(
        `and nothing expires. "${JSON.stringify(schedule)}"`,
      ),
    ]);
  });

  it('has its default beside a schedule of rehearsals, which has none', () => {
    const rehearsal = { schedule: '1d', unattended: true };
    expect(read({ rehearsal }).schedule?.parsed).toEqual(sixHours);
    const { rehearsalSchedule } = read({ rehearsal: { unattended: true } });
    expect(rehearsalSchedule).toBeUndefined();
  });

  it('names each setting that is invalid', () => {
    const rehearsal = { schedule: '1M', unattended: true };
    expect(scheduleWarnings(read({ schedule: '6h 12h', rehearsal }))).toEqual([
      expect.stringContaining('backups.rehearsal.schedule is invalid. "1M"'),
      expect.stringMatching(/backups.schedule is invalid.*"6h 12h"/),
    ]);
  });
});
