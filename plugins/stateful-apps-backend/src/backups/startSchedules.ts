import {
  AuditorService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { Sender } from '../notifications/notifyOwners';
import { readNotificationDelay } from '../notifications/OwnerNotifier';
import { Prunable } from '../records/retention';
import { AppStore } from '../status/AppStore';
import { BackupMonitor } from './runs/BackupMonitor';
import { BackupNotifier } from './runs/BackupNotifier';
import { BackupRuns } from './runs/BackupRuns';
import { BackupScheduler, BackupStrategy } from './runs/BackupScheduler';
import { BackupSlots } from './runs/BackupSlots';
import { BackupStates } from './runs/BackupStates';
import { BackupStatuses } from './runs/BackupStatuses';
import { RepairActivity } from './runs/RepairActivity';
import { RunTracker } from './runs/RunTracker';
import { scheduleWarnings } from './settings';
import { readInstallationId } from './volumes/installationId';
import { SnapshotStrategy } from './volumes/SnapshotStrategy';
import { SnapshotWriter } from './volumes/SnapshotWriter';

interface Services extends Sender {
  knex: Knex;
  auditor: AuditorService;
  clock: Clock;
}

/** What the runs of Consul backups and of snapshot sets share. */
export function createRunParts(options: Services) {
  const { knex, clock } = options;
  const parts = {
    slots: new BackupSlots(clock),
    runs: new BackupRuns(knex),
    states: new BackupStates(knex, clock),
    repairs: new RepairActivity(knex),
  };
  return { ...parts, tracker: new RunTracker({ ...options, ...parts }) };
}

export type RunParts = ReturnType<typeof createRunParts>;

export type ScheduleOptions = Services &
  Omit<
    ConstructorParameters<typeof SnapshotWriter>[0],
    keyof RunParts | 'installation'
  > & { store: AppStore; statuses: BackupStatuses; config: RootConfigService };

/** Starts the one scheduler, unless both backups and snapshots are disabled. */
export async function startSchedules(
  options: ScheduleOptions & RunParts,
  consul?: BackupStrategy,
): Promise<{ memories: Prunable[]; stop(): Promise<void> }> {
  const { snapshotSettings, tracker, runs, states, knex, config } = options;
  const strategies = consul ? [consul] : [];
  if (snapshotSettings.disabled === undefined) {
    const parts = { ...options, installation: await readInstallationId(knex) };
    for (const warning of scheduleWarnings(snapshotSettings, 'snapshots'))
      options.logger.warn(warning);
    const writer = new SnapshotWriter(parts);
    strategies.push(new SnapshotStrategy({ ...parts, writer }));
  }
  if (strategies.length === 0) return { memories: [], stop: async () => {} };
  const delayMs = readNotificationDelay(config);
  const notifier = new BackupNotifier({ ...options, delayMs });
  const monitor = new BackupMonitor({ ...options, notifier });
  const scheduler = new BackupScheduler({ ...options, strategies, monitor });
  tracker.onFinished = () => scheduler.wake();
  scheduler.start();
  return {
    memories: [runs, states],
    async stop() {
      await Promise.all([scheduler.stop(), tracker.stop()]);
    },
  };
}
