import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  RestoreTestInputs,
  StatefulSetFacts,
  StoredTest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { repairDisabledReason } from '../../lib/repairSettings';
import {
  BackupSettings,
  isActive,
  Schedule,
  scheduleOf,
  whyDisabled,
} from '../settings';
import { nextTestAt, testScheduleOf, TestSettings } from './settings';
import { TestTable } from './TestTable';

/** Like `testScheduleOf`, for Consul. `backups.rehearsal` can have a schedule and an opt-in of its own. */
function rehearsalScheduleOf(
  settings: TestSettings,
  backups: BackupSettings,
  ref: AppRef,
  set: StatefulSetFacts,
): Schedule | string {
  const why = whyDisabled(backups, ref);
  if (why) return why;
  const { rehearsalSchedule: schedule } = backups;
  if (schedule)
    return testScheduleOf(
      { ...settings, disabled: undefined, schedule },
      ref,
      set,
    );
  return isActive(scheduleOf(backups, set))
    ? testScheduleOf(settings, ref, set)
    : 'Unattended tests require a backup schedule.';
}

/** Gives assessments an app's tests and their schedule, without waiting for the database. */
export function createTestLookup(
  table: TestTable,
  settings: TestSettings,
  backups: BackupSettings,
) {
  /** A cron expression is slow to evaluate, and every assessment asks. */
  const dated = new WeakMap<object, { text: string; tests: StoredTest[] }>();
  return {
    subscribe: (listener: (ref: AppRef) => void) => table.subscribe(listener),
    of(ref: AppRef, set: StatefulSetFacts): RestoreTestInputs | undefined {
      const { maxBytes, repair } = settings;
      const tests = table.of(ref);
      if (!tests && repairDisabledReason(repair, ref)) return undefined;
      const schedule =
        set.app.kind === 'consul'
          ? rehearsalScheduleOf(settings, backups, ref, set)
          : testScheduleOf(settings, ref, set);
      if (typeof schedule === 'string')
        return { tests: tests ?? [], skipped: schedule, maxBytes };
      const { text } = schedule;
      if (tests && dated.get(tests)?.text !== text)
        dated.set(tests, {
          text,
          tests: tests.map(it => ({
            ...it,
            dueAgainAt: nextTestAt(schedule, it.appUid, it.startedAt),
          })),
        });
      return {
        tests: tests ? dated.get(tests)!.tests : [],
        schedule: text,
        allowsSecured: backups.allowsRehearsals,
        maxBytes,
      };
    },
  };
}
