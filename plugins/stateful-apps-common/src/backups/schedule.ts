import { parseDuration } from '../input/duration';

/** A parsed backup schedule. Cron expressions are in UTC. */
export type BackupSchedule =
  | { type: 'off' }
  | { type: 'interval'; ms: number }
  | { type: 'cron'; expression: string }
  | { type: 'invalid'; error: string };

export const MINUTE_MS = 60_000;

const HOUR_MS = 60 * MINUTE_MS;

const DAY_MS = 24 * HOUR_MS;

const MAX_LENGTH = 200;

const MAX_INTERVAL_MS = 366 * DAY_MS;

const CRON =
  /^(@(hourly|daily|weekly|monthly|yearly)|([\d*,/-]+ ){3}[\w*,/-]+ [\w*,/-]+)$/;

/** How many values each field of a cron expression has. */
const CRON_SIZES = [60, 24, 31, 12, 8];

const EXAMPLES =
  'Use an interval such as 6h, 30 min or 180d, a cron expression with five fields such as 0 3 * * *, @daily, or off.';

/**
 * Parses an interval, a cron expression or `off`. The backend checks the values
 * of cron's fields, because its library does not run in a browser.
 */
export function parseBackupSchedule(input: string): BackupSchedule {
  if (input.length > MAX_LENGTH) {
    return invalid(`The schedule is longer than ${MAX_LENGTH} characters.`);
  }
  const typed = input.trim().replace(/\s+/g, ' ');
  const text = typed.toLowerCase();
  // YAML 1.1 reads off as false.
  if (text === 'off' || text === 'false') return { type: 'off' };
  if (CRON.test(text)) return refuseAmbiguousCron(text);
  const ms = parseDuration(typed);
  if (ms === undefined) return invalid(`"${typed}" is not a schedule.`);
  if (ms < MINUTE_MS) return invalid('The shortest interval is 1 minute.');
  if (ms > MAX_INTERVAL_MS) return invalid('The longest interval is 366 days.');
  return { type: 'interval', ms };
}

function invalid(problem: string): BackupSchedule {
  return { type: 'invalid', error: `${problem} ${EXAMPLES}` };
}

/** These expressions run more often than they seem to, so their backups would displace the earlier ones. */
function refuseAmbiguousCron(expression: string): BackupSchedule {
  const fields = expression.split(' ');
  if (fields[0] === '*' && fields[1] !== '*') {
    return invalid(
      `"${expression}" would run in every minute of those hours. Write 0 in the first field to run once, or 0-59 for every minute.`,
    );
  }
  const wide = fields.find(
    (field, at) => Number(/\/(\d+)/.exec(field)?.[1]) > CRON_SIZES[at],
  );
  return wide
    ? invalid(`The step of "${wide}" exceeds the range of its field.`)
    : { type: 'cron', expression };
}
