import { ConfigReader } from '@backstage/config';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  ProtectionState,
} from '@stateful-apps/backstage-plugin-common';
import { ADMIN_RULES } from '@stateful-apps/engine/notifications';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import {
  BackupStatuses,
  KnownStatus,
} from '../protection/scheduler/BackupStatuses';
import { readBackupSettings } from '../protection/settings';
import { readSnapshotSettings } from '../protection/snapshotSettings';
import { isoTime } from '../lib/clock';
import { settingWarnings } from '../setup/settingWarnings';
import { AppStore } from '../status/AppStore';
import { appGauges } from './appGauges';

const clock = new ManualClock('2027-01-05T10:00:00Z');
const lastAt = '2027-01-05T09:00:00Z';

/** One app that is not Consul, under a default schedule. */
function install(schedule: string, annotation = '') {
  const config = new ConfigReader({
    statefulApps: { snapshots: { enabled: true, schedule } },
  });
  const snapshotSettings = readSnapshotSettings(config, {
    clusters: new Map([['one', ['course']]]),
    backupKey: '',
  });
  const store = new AppStore(clock);
  const { view } = store.put(
    makeView({ name: 'db' }),
    makeStatefulSet({
      uid: 'db',
      app: { kind: 'other' } as any,
      annotations: { [ANNOTATION_BACKUP_SCHEDULE]: annotation },
    }),
  );
  const backupSettings = readBackupSettings(config);
  return { config, backupSettings, snapshotSettings, store, ref: view.ref };
}

it.each<[string, KnownStatus, number[]]>([
  ['6h', { status: { state: 'ok', lastAt } }, [3600, 1]],
  ['6h', { status: { state: 'failed', lastAt } }, [3600, 0]],
  ['6h', { status: { state: 'none' }, unsupported: 'No class.' }, []],
  ['off', {}, []],
])(
  'exports the backup metrics of the schedule %s with %j',
  (schedule, known, values) => {
    const { backupSettings, snapshotSettings, store, ref } = install(schedule);
    const backups = new BackupStatuses(backupSettings, snapshotSettings);
    backups.set(ref, 'db', { known }, clock.elapsed());
    const samples = appGauges({ store, backups, clock } as any)
      .filter(it => it.name.startsWith('stateful_apps.backup.'))
      .flatMap(it => it.read());
    expect(samples.map(([value]) => value)).toEqual(values);
  },
);

it('warns in the setup check of an invalid default', () => {
  expect(settingWarnings(install('sometimes', '1h'))).toEqual([
    expect.stringContaining('statefulApps.snapshots.schedule is invalid'),
  ]);
});

it('counts a failing schedule as a problem for administrators, until it is known to have ended', () => {
  const view = (state: ProtectionState) =>
    makeView({ protection: { state, reason: '' } });
  const now = isoTime(clock);
  const { rule } = ADMIN_RULES.find(it => it.kind === 'backup')!;
  const find = (state: ProtectionState, told?: string) =>
    rule({ view: { ...view(state), kind: 'other' }, now, delayMs: 0 }, told);
  expect(find('failing')?.told).toBe('backup');
  expect(find('unprotected')).toBeUndefined();
  expect(find('unknown', 'backup')).toBeUndefined();
  expect(find('protected', 'backup')).toMatchObject({ told: undefined });
});

it.each([
  [undefined, -1, 'never'],
  [{ kind: 'restore', triedAt: lastAt }, 3600, 'restore'],
])(
  'exports the schedule, and the last restore %j',
  (lastRestore, age, kind) => {
    const nextAt = '2027-01-05T10:05:00Z';
    const schedule = { text: '5m', intervalSeconds: 3600, nextAt };
    const view = {
      ...makeView({}),
      protection: { schedule, lastRestore, newestAt: lastAt },
    };
    const store = { records: () => [{ view }] };
    const samples = appGauges({ store, clock } as any)
      .filter(it => /\.(schedule|restore)\./.test(it.name))
      .flatMap(it => it.read());
    expect(samples).toMatchObject([
      [3600, {}],
      [300, {}],
      [age, { kind }],
    ]);
  },
);

it.each([
  [{ state: 'passed', testedAt: lastAt }, [0, 3600]],
  [{ state: 'readable', testedAt: lastAt }, [1, 3600]],
  [{ state: 'never' }, [3, -1]],
  [{ state: 'failed', testedAt: lastAt }, [4, 3600]],
])('exports the restore test %j', (test, values) => {
  const view = { ...makeView({}), protection: { test } };
  const store = { records: () => [{ view }] };
  const samples = appGauges({ store, clock } as any)
    .filter(it => it.name.includes('.restore_test.'))
    .flatMap(it => it.read());
  expect(samples.map(([value]) => value)).toEqual(values);
});
