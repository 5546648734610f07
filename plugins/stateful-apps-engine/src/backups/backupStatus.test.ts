import { parseBackupSchedule } from '../common';
import { backupStatusOf, nextBackupAttempt } from './backupStatus';

const MINUTE = 60_000;

describe('parseBackupSchedule', () => {
  it.each([
    ['6h', 360],
    [' 6H\n', 360],
    ['30 min', 30],
    ['60s', 1],
    ['1.5h', 90],
    ['PT6H', 360],
    ['P1DT1M', 1441],
    ['30 MIN', 30],
  ])('reads %j as %d minutes', (text, minutes) => {
    expect(parseBackupSchedule(text)).toEqual({
      type: 'interval',
      ms: minutes * MINUTE,
    });
  });

  it.each([
    ['@Daily', '@daily'],
    ['0,30 8-18/2 * jan-jun mon-fri', '0,30 8-18/2 * jan-jun mon-fri'],
    ['*/60 */24 * * *', '*/60 */24 * * *'],
    [' 0  3 * * MON\n', '0 3 * * mon'],
  ])('reads %j as cron', (text, expression) => {
    expect(parseBackupSchedule(text)).toEqual({ type: 'cron', expression });
  });

  it.each(['off', ' OFF ', 'false'])('reads %j as off', text => {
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
    ['6M', /"6M" is not a schedule.*30 min or 180d/],
    ['6 M ', /not a schedule/],
    ['6h 12h', /not a schedule/],
    ['1h30m', /not a schedule/],
    ['1,5h', /not a schedule/],
    ['never', /not a schedule.*or off/],
    ['"0 3 * * *"', /not a schedule/],
    ['@secondly', /not a schedule/],
    ['*/90 * * * *', /step of "\*\/90" exceeds/],
    ['0 */36 * * *', /step of "\*\/36" exceeds/],
    ['* */6 * * *', /every minute of those hours/],
    ['* * * * * *', /five fields/],
    ['back it up every night', /not a schedule/],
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
