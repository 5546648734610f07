import {
  backupStatusOf,
  nextBackupAttempt,
  parseBackupSchedule,
} from './schedule';

const MINUTE = 60_000;

describe('parseBackupSchedule', () => {
  it.each([
    ['6h', 360],
    [' 6H\n', 360],
    ['30 min', 30],
    ['1h30m', 90],
    ['1 hour 30 minutes', 90],
    ['every 2 days', 2880],
    ['@every 1m', 1],
    ['60s', 1],
    ['1.5h', 90],
    ['PT6H', 360],
    ['P1DT1M', 1441],
    ['1H30M', 90],
    ['30 MIN', 30],
    ['Every hour', 60],
    ['1 hour and 30 minutes', 90],
  ])('reads %j as %d minutes', (text, minutes) => {
    expect(parseBackupSchedule(text)).toEqual({
      type: 'interval',
      ms: minutes * MINUTE,
    });
  });

  it.each([
    ['@daily', '0 0 * * *'],
    ['0,30 8-18/2 * jan-jun mon-fri', '0,30 8-18/2 * jan-jun mon-fri'],
    ['*/60 */24 * * *', '*/60 */24 * * *'],
    ['Hourly', '0 * * * *'],
    [' 0  3 * * MON\n', '0 3 * * mon'],
  ])('reads %j as cron', (text, expression) => {
    expect(parseBackupSchedule(text)).toEqual({ type: 'cron', expression });
  });

  it.each([
    ['6M', { ms: 6 * MINUTE }, /"6M" is ambiguous.*6m for minutes, or 180d/],
    ['every 1 M', { ms: MINUTE }, /not months/],
    ['6h 12h', { ms: 1080 * MINUTE }, /added up/],
    [
      '*/90 * * * *',
      { expression: '*/90 * * * *' },
      /minute field.*only its first/,
    ],
    ['0 */36 * * *', { type: 'cron' }, /hour field/],
    ['* */6 * * *', { type: 'cron' }, /every minute of those hours/],
  ])('runs %j, with a warning', (text, reading, warning) => {
    expect(parseBackupSchedule(text)).toMatchObject({
      ...reading,
      warning: expect.stringMatching(warning),
    });
  });

  it.each(['off', ' OFF ', 'never', 'false'])('reads %j as off', text => {
    expect(parseBackupSchedule(text)).toEqual({ type: 'off' });
  });

  it.each([
    ['59s', /shortest interval is 1 minute/],
    ['0h', /shortest/],
    ['400d', /longest/],
    ['6', /"6" is not a schedule/],
    ['-1h', /not a schedule/],
    ['1 month', /not a schedule/],
    ['6h, 12h', /not a schedule/],
    ['P1M', /not a schedule/],
    ['* * * * * *', /five fields/],
    ['99 3 * * *', /"99" is not a valid minute \(0 to 59\)/],
    ['back it up every night', /not a valid cron/],
    ['*/0 * * * *', /not a valid minute/],
    ['0 0 * * jan', /not a valid day of week/],
    ['constructor', /not a schedule/],
    [`${'1a'.repeat(99)}!`, /not a schedule/],
    ['1'.repeat(201), /longer than 200/],
  ])('refuses %j', (text, error) => {
    expect(parseBackupSchedule(text)).toEqual({
      type: 'invalid',
      error: expect.stringMatching(error),
    });
  });
});

describe('nextBackupAttempt', () => {
  const finishedAt = new Date(0).toISOString();

  it('starts the first attempt, and none beside or after a success', () => {
    expect(nextBackupAttempt(undefined, 0)).toBe(1);
    for (const state of ['running', 'succeeded']) {
      const last = { attempt: 1, state, finishedAt };
      expect(nextBackupAttempt(last, 1e9)).toBeUndefined();
    }
  });

  it.each([
    [1, 30_000],
    [2, 60_000],
    [5, 480_000],
    [2000, 600_000],
  ])('waits after failed attempt %d for %d ms', (attempt, ms) => {
    const last = { attempt, state: 'failed', finishedAt };
    expect(nextBackupAttempt(last, ms - 1)).toBeUndefined();
    expect(nextBackupAttempt(last, ms)).toBe(attempt + 1);
  });
});

describe('backupStatusOf', () => {
  const at = new Date(0).toISOString();

  it.each([
    [{}, 'none'],
    [{ lastAt: at }, 'ok'],
    [{ lastAt: at, dueAt: at, now: 15 * MINUTE }, 'ok'],
    [{ lastAt: at, dueAt: at, now: 15 * MINUTE + 1 }, 'overdue'],
    [{ dueAt: at, now: 16 * MINUTE }, 'overdue'],
    [{ lastAt: at, isScheduleInvalid: true }, 'overdue'],
    [{ hasLastRunFailed: true, dueAt: at, now: 1e9 }, 'failed'],
  ])('reports %j as %s', (facts, state) => {
    const base = { hasLastRunFailed: false, isScheduleInvalid: false, now: 0 };
    expect(backupStatusOf({ ...base, ...facts }).state).toBe(state);
  });
});
