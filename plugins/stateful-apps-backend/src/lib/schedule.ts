import {
  BackupSchedule,
  parseBackupSchedule,
} from '@stateful-apps/backstage-plugin-common/internal';
import { CronTime } from 'cron';

/** Every assessment looks up its schedule, and cron takes long to give up on a date such as 30 February. */
const checkedCrons = new Map<string, BackupSchedule>();

/** Like `parseBackupSchedule`, but a cron expression must also match a date. */
export function parseSchedule(text: string): BackupSchedule {
  let schedule = parseBackupSchedule(text);
  if (schedule.type !== 'cron') return schedule;
  const { expression } = schedule;
  const known = checkedCrons.get(expression);
  if (known) return known;
  try {
    nextDueAt(schedule, Date.now());
  } catch {
    schedule = {
      type: 'invalid',
      error: `"${expression}" is not a valid cron expression, or matches no date. Its fields are minute (0-59), hour (0-23), day of month (1-31), month (1-12) and day of week (0-7).`,
    };
  }
  if (checkedCrons.size >= 1000) checkedCrons.clear();
  checkedCrons.set(expression, schedule);
  return schedule;
}

/** The first due time after `after`, for an interval or a cron expression. */
export function nextDueAt(schedule: BackupSchedule, after: number): string {
  if (schedule.type === 'interval') {
    return new Date(after + schedule.ms).toISOString();
  }
  if (schedule.type !== 'cron') throw new Error('The schedule is not active.');
  return new CronTime(schedule.expression, 'UTC')
    .getNextDateFrom(new Date(after), 'UTC')
    .toJSDate()
    .toISOString();
}
