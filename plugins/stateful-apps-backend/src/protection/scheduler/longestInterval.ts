import { BackupSchedule } from '@stateful-apps/backstage-plugin-common/internal';
import { CronTime } from 'cron';

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
/** Dates and weekdays repeat after 28 years. */
const CYCLE_DAYS = 28 * 366;

/** Each tick asks for every app. */
const known = new Map<string, number>();

/** The longest time between two due times of an active schedule, in milliseconds. */
export function longestIntervalMs(schedule: BackupSchedule): number {
  if (schedule.type === 'interval') return schedule.ms;
  if (schedule.type !== 'cron') throw new Error('The schedule is not active.');
  const { expression } = schedule;
  if (!known.has(expression)) {
    if (known.size >= 10_000) known.clear();
    known.set(expression, longestOfCron(expression));
  }
  return known.get(expression)!;
}

/** Stepping from one due time to the next would take seconds, so this reads the fields. */
function longestOfCron(expression: string): number {
  // `toJSON` also prints `*` for a field that lacks only its last value.
  const cron = new CronTime(expression, 'UTC') as unknown as Record<
    string,
    object
  >;
  const valuesOf = (field: string, size: number) => {
    const values = Object.keys(cron[field]).map(Number);
    return values.length < size ? values : undefined;
  };
  const minutes = valuesOf('minute', 60);
  const hours = valuesOf('hour', 24);
  const dates = valuesOf('dayOfMonth', 31);
  const months = valuesOf('month', 12);
  const weekdays = valuesOf('dayOfWeek', 7);
  const has = (field: number[] | undefined, value: number) =>
    field?.includes(value) ?? true;
  const times = multiples(24 * 60, MINUTE_MS, 0).filter(at => {
    const time = new Date(at);
    return has(hours, time.getUTCHours()) && has(minutes, time.getUTCMinutes());
  });
  const count = (dates ?? months) ? CYCLE_DAYS : 14;
  const days = multiples(count, DAY_MS, Date.UTC(2000, 0)).filter(at => {
    const day = new Date(at);
    const isDate = has(dates, day.getUTCDate());
    const isWeekday = has(weekdays, day.getUTCDay());
    // If both fields are restricted, cron runs when either matches.
    const isDay = dates && weekdays ? isDate || isWeekday : isDate && isWeekday;
    return isDay && has(months, day.getUTCMonth() + 1);
  });
  const overnight = longestGap(days) - (times.at(-1)! - times[0]);
  return Math.max(longestGap(times), overnight);
}

function multiples(length: number, step: number, from: number): number[] {
  return Array.from({ length }, (_, index) => from + index * step);
}

function longestGap(times: number[]): number {
  return times.reduce(
    (most, it, index) => Math.max(most, it - (times[index - 1] ?? it)),
    0,
  );
}
