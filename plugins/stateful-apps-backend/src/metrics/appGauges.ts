import {
  AppRef,
  AppView,
  HEALTH_STATES,
  HealthState,
  ProtectionState,
  RestoreTestState,
} from '@stateful-apps/backstage-plugin-common';
import {
  StatefulSetFacts,
  summarizeApp,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppOwners } from '../auth/owners';
import { BackupStatuses } from '../protection/scheduler/BackupStatuses';
import { Clock } from '../lib/clock';
import { AppRecord, AppStore } from '../status/AppStore';
import { FleetWatcher } from '../watch/types';
import { watchAge } from './clusterGauges';
import { clusterAttributes, Gauge, NO_VALUE, Sample } from './gauges';

/** A backup status is read every few seconds. An older one means that backups are not running. */
const BACKUP_STATUS_VALID_MS = 5 * 60_000;

/** Unknown is lowest, so that `max` ignores a replica that is starting or cut off. */
const STATE_VALUES: Record<HealthState, number> = {
  unknown: NO_VALUE,
  healthy: 0,
  healing: 1,
  'needs-person': 2,
};

/** Ordered like `STATE_VALUES`, so that 0 needs no attention. */
const PROTECTION_VALUES: Record<ProtectionState, number | undefined> = {
  'no-data': undefined,
  unknown: NO_VALUE,
  protected: 0,
  unprotected: 1,
  failing: 2,
  local: 3,
};

/** The worst is highest, and only a database's pass is 0. */
const TEST_VALUES: Record<RestoreTestState, number> = {
  passed: 0,
  readable: 1,
  'not-tested': 2,
  never: 3,
  failed: 4,
};

export interface AppSources {
  fleet: FleetWatcher;
  store: AppStore;
  backups: BackupStatuses;
  /** Set if backups failed to start: whether an app was meant to have them. */
  missesBackups?: (ref: AppRef, set: StatefulSetFacts) => boolean;
  owners?: Pick<AppOwners, 'of'>;
  clock: Clock;
}

/** The gauges about apps. Only the state and the protection have a series for every app, because a cluster can have 10,000 StatefulSets. */
export function appGauges(sources: AppSources): Gauge[] {
  const { store, backups, clock } = sources;
  const perApp = (
    value: (record: AppRecord) => number | undefined,
    labels?: (record: AppRecord) => Sample[1],
  ) =>
    [...store.records()].flatMap((record): Sample[] => {
      const { ref } = record.view;
      const measured = value(record);
      if (measured === undefined) return [];
      const attributes = {
        ...clusterAttributes(ref.cluster),
        'k8s.namespace.name': ref.namespace,
        'k8s.statefulset.name': ref.name,
        ...labels?.(record),
      };
      return [[measured, attributes]];
    });
  const ifSaved = (record: AppRecord) => backupsOf(record, backups) && NO_VALUE;
  return [
    {
      name: 'stateful_apps.apps',
      description:
        'Apps by state, which is unknown while their data is not current.',
      unit: '{app}',
      finalValue: 0,
      read: () => countApps(sources),
    },
    {
      name: 'stateful_apps.app.state',
      description:
        '0 for Healthy, 1 for Healing, 2 for Action required, -1 for Unknown.',
      read() {
        const stateOf = currentStates(sources);
        return perApp(
          ({ view }) => STATE_VALUES[stateOf(view)],
          record => ({
            owner: [...new Set(sources.owners?.of(record))].sort().join(),
          }),
        );
      },
    },
    {
      name: 'stateful_apps.app.protection',
      description:
        '0 for Protected, 1 for Unprotected, 2 for Failing, 3 for Local only, -1 for Unknown. No series for an app without data.',
      read() {
        const isCurrent = currentApps(sources);
        return perApp(({ view: { ref, protection } }) => {
          const value = PROTECTION_VALUES[protection?.state ?? 'unknown'];
          return value === undefined || isCurrent(ref) ? value : NO_VALUE;
        });
      },
    },
    {
      name: 'stateful_apps.app.protection_stated',
      description:
        "1 if only a CronJob's exit code makes the app Protected. No series for other apps.",
      read: () => perApp(it => (it.view.protection?.isStated ? 1 : undefined)),
    },
    {
      name: 'stateful_apps.failure_tolerance',
      description:
        'Members that can fail before writes stop. 0 without a leader, -1 if unknown.',
      unit: '{server}',
      read() {
        const stateOf = currentStates(sources);
        return perApp(({ assessed: view }) => {
          if (view.kind !== 'consul' && !view.provider) return undefined;
          const { canLose, leader } = view.quorum ?? {};
          const state = stateOf(view);
          if (state === 'unknown' || canLose === undefined) return NO_VALUE;
          // Without a leader, writes have stopped however many voters are alive.
          return state === 'healthy' || leader !== undefined ? canLose : 0;
        });
      },
    },
    {
      name: 'stateful_apps.volume.used_ratio',
      description:
        "The used share of the app's fullest measured PVC, from 0 to 1 in steps of 0.01. -1 if unknown.",
      read: () =>
        perApp(({ view }) => {
          const { usedPercent } = summarizeApp(view);
          if (usedPercent !== undefined) return usedPercent / 100;
          return view.kind === 'consul' ? NO_VALUE : undefined;
        }),
    },
    {
      name: 'stateful_apps.backup.age_seconds',
      description:
        'Time since the newest verified backup, except uploads, or the newest complete scheduled snapshot set. -1 if none is known.',
      unit: 's',
      read: () =>
        perApp(record => {
          const known = backupsOf(record, backups);
          if (!known) return undefined;
          const lastAt = known.status?.lastAt;
          if (lastAt === undefined) return NO_VALUE;
          // The backup may come from a replica whose clock is ahead.
          return Math.max(0, clock.now() - Date.parse(lastAt)) / 1000;
        }),
    },
    {
      name: 'stateful_apps.backup.ok',
      description:
        '1 if backups or scheduled snapshots work, 0 if the latest failed or is overdue. With a schedule, also 0 if none exists or the status is unreadable for 5 minutes. Otherwise -1.',
      read: () => perApp(record => backupOk(record, sources)),
    },
    {
      name: 'stateful_apps.schedule.interval_seconds',
      description:
        'The longest time between two scheduled backups or snapshot sets that start on time. -1 without a schedule.',
      unit: 's',
      read: () =>
        perApp(
          it => it.view.protection?.schedule?.intervalSeconds ?? ifSaved(it),
        ),
    },
    {
      name: 'stateful_apps.schedule.next_run_seconds',
      description:
        'Time until the next scheduled backup or snapshot set can start. 0 if one is due or running, -1 if none can start.',
      unit: 's',
      read: () =>
        perApp(record => {
          const { schedule } = record.view.protection ?? {};
          if (!schedule) return ifSaved(record);
          if (!schedule.nextAt) return schedule.isRunning ? 0 : NO_VALUE;
          return Math.max(0, Date.parse(schedule.nextAt) - clock.now()) / 1000;
        }),
    },
    {
      name: 'stateful_apps.restore.age_seconds',
      description:
        'Time since a restore was last tried. The kind is restore or rehearsal, or never with the value -1.',
      unit: 's',
      read: () =>
        perApp(
          record => {
            const { lastRestore, newestAt } = record.view.protection ?? {};
            if (!lastRestore) return newestAt ? NO_VALUE : ifSaved(record);
            const ms = clock.now() - Date.parse(lastRestore.triedAt);
            return Math.max(0, ms) / 1000;
          },
          ({ view }) => ({
            kind: view.protection?.lastRestore?.kind ?? 'never',
          }),
        ),
    },
    {
      name: 'stateful_apps.restore_test.state',
      description:
        '0 for Passed, 1 for Files readable, 2 for Not tested, 3 for Never tested, 4 for Failed. -1 without a copy to test.',
      read: () =>
        perApp(record => {
          const { test } = record.view.protection ?? {};
          return test ? TEST_VALUES[test.state] : ifSaved(record);
        }),
    },
    {
      name: 'stateful_apps.restore_test.age_seconds',
      description:
        'Time since the test that gives the app its restore test state. -1 without one.',
      unit: 's',
      read: () =>
        perApp(record => {
          const { test } = record.view.protection ?? {};
          if (!test?.testedAt) return test ? NO_VALUE : ifSaved(record);
          return Math.max(0, clock.now() - Date.parse(test.testedAt)) / 1000;
        }),
    },
  ];
}

/**
 * Whether an app's view is current as of this scrape. A silent API server leaves
 * its watches open, so a stored view can still be healthy.
 */
function currentApps({ fleet, clock }: AppSources): (ref: AppRef) => boolean {
  const known = new Map<string, boolean>();
  const isCurrent = (cluster: string, namespace?: string) => {
    const key = `${namespace ?? '*'}/${cluster}`;
    if (!known.has(key)) {
      const watcher = fleet.clusters().get(cluster)?.watcher;
      known.set(key, watchAge(watcher, clock, namespace) === 0);
    }
    return known.get(key)!;
  };
  return ref => isCurrent(ref.cluster) || isCurrent(ref.cluster, ref.namespace);
}

function currentStates(sources: AppSources): (view: AppView) => HealthState {
  const isCurrent = currentApps(sources);
  return ({ ref, verdict }) => (isCurrent(ref) ? verdict.state : 'unknown');
}

function countApps(sources: AppSources): Sample[] {
  const stateOf = currentStates(sources);
  const counts = new Map<string, number>();
  for (const { view } of sources.store.records()) {
    const key = `${stateOf(view)}/${view.ref.cluster}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return [...sources.fleet.clusters().keys()].flatMap(cluster =>
    HEALTH_STATES.map((state): Sample => [
      counts.get(`${state}/${cluster}`) ?? 0,
      { ...clusterAttributes(cluster), state },
    ]),
  );
}

/** Consul's backups, or another app's snapshot schedule. Storage that the default schedule skips has none. */
function backupsOf({ view, statefulSet }: AppRecord, backups: BackupStatuses) {
  if (view.kind === 'consul') return backups.of(view.ref, statefulSet);
  const {
    state = 'off',
    status,
    unsupported,
  } = backups.snapshotScheduleOf(view.ref, statefulSet) ?? {};
  if (state === 'off' || (unsupported && status?.state === 'none'))
    return undefined;
  return { status, isScheduled: state === 'active' };
}

/** `undefined` if backups are disabled for the app. */
function backupOk(
  record: AppRecord,
  { backups, missesBackups, clock }: AppSources,
): number | undefined {
  const { view, statefulSet } = record;
  if (
    view.kind === 'consul' &&
    statefulSet.replicas > 0 &&
    missesBackups?.(view.ref, statefulSet)
  )
    return 0;
  const known = backupsOf(record, backups);
  if (!known) return undefined;
  const state = known.status?.state;
  if (state === 'failed' || state === 'overdue') return 0;
  const checkedAt = backups.checkedAt(view.ref) ?? -Infinity;
  const isRecent = clock.elapsed() - checkedAt <= BACKUP_STATUS_VALID_MS;
  if (state === 'ok' && isRecent) return 1;
  return known.isScheduled && statefulSet.replicas > 0 ? 0 : NO_VALUE;
}
