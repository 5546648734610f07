import { parseDuration } from '@stateful-apps/backstage-plugin-common/internal';
import { CronTime } from 'cron';

const ALIASES = new Map([
  ['@midnight', '@daily'],
  ['@annually', '@yearly'],
]);
const MAX_CACHED = 5_000;

/** Every assessment asks, and a cron expression is slow to evaluate. */
const known = new Map<string, string | undefined>();

function evaluate(text: string, after: string, timeZone: string): string {
  const [, zone = timeZone, expression] =
    /^(?:(?:CRON_)?TZ=(\S+)\s+)?(.*)$/.exec(text.trim())!;
  const [, interval] = /^@every\s+(\S+)$/.exec(expression) ?? [];
  if (interval) {
    const time = interval
      .split(/(?<=[a-z])(?=\d)/)
      .map(term => (/^0+\D+$/.test(term) ? 0 : (parseDuration(term) ?? NaN)))
      .reduce((sum, ms) => sum + ms, Date.parse(after));
    return new Date(time).toISOString();
  }
  const fields = ALIASES.get(expression) ?? expression.replaceAll('?', '*');
  return new CronTime(fields, zone)
    .getNextDateFrom(new Date(after), zone)
    .toJSDate()
    .toISOString();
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
