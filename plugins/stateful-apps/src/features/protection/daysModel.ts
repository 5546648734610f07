import { BackupRun, RestoreTest } from '@stateful-apps/backstage-plugin-common';
import { RestorePoint } from './pointsModel';
import { resultOf } from './testModel';

const DAYS = 30;

/** One calendar day in the browser's zone. */
export interface Day {
  date: Date;
  /** `expired` if a run succeeded whose copy is gone. */
  copy: 'kept' | 'expired' | 'none';
  /** The worst of the day's runs, and of the tests of its copies. */
  mark?: 'failed' | 'readable' | 'passed';
}

const isUsable = (point: RestorePoint) =>
  !('snapshots' in point) || point.snapshots.every(it => it.state === 'ready');

/** The last 30 days, oldest first. */
export function lastDays(
  records: { points: RestorePoint[]; runs: BackupRun[]; tests: RestoreTest[] },
  now: Date,
): Day[] {
  return Array.from({ length: DAYS }, (_, at): Day => {
    const date = new Date(now);
    date.setDate(now.getDate() - DAYS + 1 + at);
    const isThen = (instant = '') =>
      new Date(instant).toDateString() === date.toDateString();
    const points = records.points.filter(it => isThen(it.takenAt));
    const results: string[] = [
      ...records.runs.filter(it => isThen(it.startedAt)).map(it => it.state),
      ...records.tests
        .filter(it => isThen(it.takenAt ?? it.startedAt))
        .map(resultOf),
    ];
    const otherwise = results.includes('succeeded') ? 'expired' : 'none';
    return {
      date,
      copy: points.some(isUsable) ? 'kept' : otherwise,
      mark: (['failed', 'readable', 'passed'] as const).find(it =>
        results.includes(it),
      ),
    };
  });
}
