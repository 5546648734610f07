import { parseDuration } from '@stateful-apps/backstage-plugin-common/internal';
import { CronTime } from 'cron';

const ALIASES = new Map([
  ['@midnight', '@daily'],
  ['@annually', '@yearly'],
]);
const MAX_CACHED = 5_000;

/** Every assessment asks, and a cron expression is slow to evaluate. */
const known = new Map<string, string | undefined>();

/** Splits off the time zone that an expression can start with. */
export function parseCron(text: string): { zone?: string; fields: string } {
  const [, zone, rest] = /^(?:(?:CRON_)?TZ=(\S+)\s+)?(.*)$/s.exec(text.trim())!;
  return { zone, fields: ALIASES.get(rest) ?? rest.replaceAll('?', '*') };
}

function evaluate(text: string, after: string, timeZone: string): string {
  const { zone = timeZone, fields } = parseCron(text);
  const [, interval] = /^@every\s+(\S+)$/.exec(fields) ?? [];
  if (interval) {
    const time = interval
      .split(/(?<=[a-z])(?=\d)/)
      .map(term => (/^0+\D+$/.test(term) ? 0 : (parseDuration(term) ?? NaN)))
      .reduce((sum, ms) => sum + ms, Date.parse(after));
    return new Date(time).toISOString();
  }
  const next = (from: Date, inZone: string) =>
    new CronTime(fields, inZone).getNextDateFrom(from, inZone);
  const due = next(new Date(after), zone);
  // Both tools skip a time that daylight saving time omits. The library moves it.
  const wall = due.toMillis() + due.offset * 60_000;
  const exists =
    due.offset === 0 || next(new Date(wall - 1000), 'UTC').toMillis() === wall;
  return (exists ? due : next(due.toJSDate(), zone)).toJSDate().toISOString();
}

/** The first due time of a schedule of Velero or a CronJob, which share their syntax. `undefined` if it is not understood. */
export function dueAfter(
  text: string,
  after = '',
  timeZone = 'UTC',
): string | undefined {
  const key = `${after} ${timeZone} ${text}`;
  if (!known.has(key)) {
    if (known.size >= MAX_CACHED) known.clear();
    try {
      known.set(key, evaluate(text, after, timeZone));
    } catch {
      known.set(key, undefined);
    }
  }
  return known.get(key);
}
