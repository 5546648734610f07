import { parseDuration } from '../input/duration';
import { didYouMean } from '../input/text';
import { BackupStatus } from '../model';

/**
 * A parsed backup schedule. Cron expressions are in UTC. A schedule with a
 * `warning` runs, but probably not as it was meant.
 */
export type BackupSchedule =
  | { type: 'off' }
  | { type: 'interval'; ms: number; warning?: string }
  | { type: 'cron'; expression: string; warning?: string }
  | { type: 'invalid'; error: string };

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

const MAX_LENGTH = 200;
const MAX_INTERVAL_MS = 366 * DAY_MS;

/** A scheduled backup is overdue this long after its due time. */
const OVERDUE_MS = 15 * MINUTE_MS;
const FIRST_RETRY_MS = 30_000;
const MAX_RETRY_MS = 10 * MINUTE_MS;

const OFF = ['off', 'never', 'none', 'false', 'disabled'];

const PRESETS = new Map([
  ['hourly', '0 * * * *'],
  ['daily', '0 0 * * *'],
  ['midnight', '0 0 * * *'],
  ['weekly', '0 0 * * 0'],
  ['monthly', '0 0 1 * *'],
  ['yearly', '0 0 1 1 *'],
  ['annually', '0 0 1 1 *'],
]);

const CRON_FIELDS = [
  { name: 'minute', min: 0, max: 59 },
  { name: 'hour', min: 0, max: 23 },
  { name: 'day of month', min: 1, max: 31 },
  {
    name: 'month',
    min: 1,
    max: 12,
    aliases: 'jan feb mar apr may jun jul aug sep oct nov dec',
  },
  {
    name: 'day of week',
    min: 0,
    max: 7,
    aliases: 'sun mon tue wed thu fri sat',
  },
];

const EXAMPLES =
  'Use an interval such as 6h or 30 min, a cron expression with five fields such as 0 3 * * *, @daily, or off.';

/**
 * Parses an interval (`6h`, `30 min`, `1h30m`, `PT6H`), a cron expression, a
 * preset such as `@daily`, or `off`. Dates that never occur, such as 30
 * February, are left to the backend's cron library.
 */
export function parseBackupSchedule(input: string): BackupSchedule {
  if (input.length > MAX_LENGTH) {
    return invalid(`The schedule is longer than ${MAX_LENGTH} characters.`);
  }
  const typed = input
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .replace(/\s+/g, ' ')
    .replace(/ ?, ?/g, ',')
    .replace(/[,;. ]+$/, '')
    .trim();
  const text = typed.toLowerCase();
  if (OFF.includes(text)) return { type: 'off' };
  const preset = PRESETS.get(text.replace(/^@/, ''));
  if (preset) return { type: 'cron', expression: preset };
  const { ms, ambiguity } =
    parseDuration(
      typed.replace(/^@?every (?=[a-oq-z])/i, '1 ').replace(/^@?every /i, ''),
    ) ?? {};
  if (ms === undefined) {
    // A list or an object in the config is quoted whole.
    return text.split(' ').length === 5 && !/^[[{]/.test(text)
      ? parseCron(text)
      : invalid(
          `"${input.trim()}" is not a schedule.${didYouMean(text.replace(/^@/, ''), [...PRESETS.keys(), ...OFF])}`,
        );
  }
  if (ms < MINUTE_MS) return invalid('The shortest interval is 1 minute.');
  if (ms > MAX_INTERVAL_MS) return invalid('The longest interval is 366 days.');
  return { type: 'interval', ms, ...warningOf(typed, ambiguity) };
}

function warningOf(text: string, ambiguity?: string): { warning?: string } {
  return ambiguity ? { warning: `"${text}" is ambiguous: ${ambiguity}` } : {};
}

function invalid(problem: string): BackupSchedule {
  return { type: 'invalid', error: `${problem} ${EXAMPLES}` };
}

/** Checks the fields here, because the create form runs where the cron library does not. */
function parseCron(expression: string): BackupSchedule {
  const fields = expression.split(' ');
  let ambiguity =
    fields[0] === '*' && fields[1] !== '*'
      ? 'it runs in every minute of those hours. Write 0 in the first field to run once, or 0-59 for every minute.'
      : undefined;
  for (const [position, field] of fields.entries()) {
    const { name, min, max, aliases = '' } = CRON_FIELDS[position];
    const numeric = field.replace(/[a-z]+/g, word => {
      const index = aliases.split(' ').indexOf(word);
      return index < 0 ? word : String(min + index);
    });
    const isValid = numeric.split(',').every(part => {
      const match = /^(?:\*|(\d+)(?:-(\d+))?)(?:\/(\d+))?$/.exec(part);
      if (!match) return false;
      const from = Number(match[1] ?? min);
      const to = Number(match[2] ?? from);
      return min <= from && from <= to && to <= max && Number(match[3]) !== 0;
    });
    if (!isValid) {
      return invalid(
        `"${expression}" is not a valid cron expression: "${field}" is not a valid ${name} (${min} to ${max}).`,
      );
    }
    const steps = [...field.matchAll(/\/(\d+)/g)];
    if (steps.some(([, step]) => Number(step) > max - min + 1)) {
      ambiguity = `a step cannot exceed the range of the ${name} field (${min} to ${max}), so "${field}" matches only its first value. Use an interval such as 90m or 36h.`;
    }
  }
  return { type: 'cron', expression, ...warningOf(expression, ambiguity) };
}

/**
 * The number of the attempt to start now for an automatic backup, or
 * `undefined` if the last attempt is running, succeeded or failed too recently.
 *
 * @internal
 */
export function nextBackupAttempt(
  last: { attempt: number; state: string; finishedAt?: string } | undefined,
  now: number,
): number | undefined {
  if (!last) return 1;
  if (last.state !== 'failed' || !last.finishedAt) return undefined;
  const delay = Math.min(
    FIRST_RETRY_MS * 2 ** (last.attempt - 1),
    MAX_RETRY_MS,
  );
  return now >= Date.parse(last.finishedAt) + delay
    ? last.attempt + 1
    : undefined;
}

/** The state of an app's backups. An invalid schedule counts as overdue, because no backup will come. @internal */
export function backupStatusOf(facts: {
  lastAt?: string;
  hasLastRunFailed: boolean;
  dueAt?: string;
  isScheduleInvalid: boolean;
  now: number;
}): BackupStatus {
  const { lastAt, dueAt, now } = facts;
  const last = lastAt === undefined ? {} : { lastAt };
  if (facts.hasLastRunFailed) return { state: 'failed', ...last };
  const isLate = dueAt !== undefined && now > Date.parse(dueAt) + OVERDUE_MS;
  if (isLate || facts.isScheduleInvalid) return { state: 'overdue', ...last };
  return { state: lastAt === undefined ? 'none' : 'ok', ...last };
}
