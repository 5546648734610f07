import { runInThisContext } from 'node:vm';
import { nextDueAt, parseSchedule } from './schedule';

/** Evenings before the clocks change in New York and in Berlin. */
const EVENINGS = ['2027-03-13', '2027-03-27', '2027-10-30', '2027-11-06'];

const HOUR_MS = 3_600_000;

function dueTimes(text: string, after: string, count: number) {
  const times = [after];
  while (times.length <= count) {
    times.push(nextDueAt(parseSchedule(text), Date.parse(times.at(-1)!)));
  }
  return times.slice(1);
}

describe.each(['UTC', 'America/New_York', 'Europe/Berlin'])(
  'on a host in %s',
  zone => {
    // Jest gives a test a copy of process.env, which Date does not read.
    const { env } = runInThisContext('process');
    const original = env.TZ;
    beforeAll(() => {
      env.TZ = zone;
    });
    afterAll(() => {
      if (original === undefined) delete env.TZ;
      else env.TZ = original;
    });

    it('is the local time zone', () => {
      expect(Intl.DateTimeFormat().resolvedOptions().timeZone).toBe(zone);
    });

    it.each([
      ['30 min', 0.5, 0.5],
      ['6h', 6, 6],
      ['@hourly', 1, 1],
      ['@daily', 2, 24],
      ['0 3 * * *', 5, 24],
      ['30 2 * * *', 4.5, 24],
      ['0 */6 * * *', 2, 6],
      ['@weekly', 2, 168],
      ['0 1 * * sun', 3, 168],
    ])('%s keeps its pace when the clocks change', (text, first, step) => {
      for (const day of EVENINGS) {
        const start = `${day}T22:00:00Z`;
        const hours = dueTimes(text, start, 24).map(
          it => (Date.parse(it) - Date.parse(start)) / HOUR_MS,
        );
        expect(hours).toEqual(hours.map((_, at) => first + at * step));
      }
    });

    it.each([
      ['@monthly', ['2027-04-01', '2027-05-01']],
      ['@yearly', ['2028-01-01', '2029-01-01']],
      ['0 0 29 2 *', ['2028-02-29', '2032-02-29']],
      // As in crontab, either day is enough.
      ['0 0 15 * 5', ['2027-03-15', '2027-03-19']],
      ['0 0 * * 7', ['2027-03-14', '2027-03-21']],
    ])('%s is due at midnight UTC', (text, days) => {
      expect(dueTimes(text, '2027-03-13T22:00:00Z', 2)).toEqual(
        days.map(day => `${day}T00:00:00.000Z`),
      );
    });
  },
);
