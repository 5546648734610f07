import { expiredBackups } from '../retention';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
// A Wednesday.
export const NOW = Date.parse('2026-03-04T12:00:00Z');
export const ONLY_ONE = { last: 1, daily: 0, weekly: 0, safetyDays: 7 };
export const iso = ms => new Date(ms).toISOString();

export function backup(ago: number, changes = {}) {
  return {
    id: iso(NOW - ago),
    createdAt: iso(NOW - ago),
    setUid: 'first',
    owners: ['group:default/a'],
    trigger: 'schedule',
    consul: {},
    counts: { keys: 5 },
    ...changes,
  };
}

export function kept(backups, policy, now = NOW) {
  const expired = expiredBackups(backups, policy, now);
  return backups.filter(each => !expired.includes(each));
}
