import { ProtectionSchedule } from '@stateful-apps/backstage-plugin-common';
import { parseBackupSchedule } from '@stateful-apps/backstage-plugin-common/internal';
import { formatInterval } from '../../model/protectionAnswer';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

const DAILY_OR_WEEKLY = /^([0-5]?\d) ([01]?\d|2[0-3]) \* \* (\*|[0-7])$/;

/** January 1, 2023 was a Sunday, which is day 0 or 7 in cron. */
const weekday = (day: number) =>
  new Date(2023, 0, 1 + day).toLocaleDateString(undefined, { weekday: 'long' });

/** A schedule in words. Another tool's can be in any zone, so only its interval is said. */
export function describeSchedule(
  schedule: Pick<ProtectionSchedule, 'text'> & Partial<ProtectionSchedule>,
  t: Translate,
): string {
  const { text, tool, intervalSeconds } = schedule;
  const parsed = tool ? undefined : parseBackupSchedule(text);
  if (parsed?.type === 'interval') {
    const interval = formatInterval(intervalSeconds ?? parsed.ms / 1000, t);
    return t('protection.schedule.interval', { interval });
  }
  const match =
    parsed?.type === 'cron' && DAILY_OR_WEEKLY.exec(parsed.expression);
  if (match) {
    const [, minute, hour, day] = match;
    const time = `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`;
    return day === '*'
      ? t('protection.schedule.daily', { time })
      : t('protection.schedule.weekly', { time, day: weekday(Number(day)) });
  }
  return intervalSeconds
    ? t('protection.schedule.atLeast', {
        interval: formatInterval(intervalSeconds, t),
      })
    : t('protection.schedule.cron', { text: visibleText(text) });
}
