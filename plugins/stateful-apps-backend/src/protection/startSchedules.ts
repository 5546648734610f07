import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { Knex } from 'knex';
import { Clock } from '../lib/clock';
import { Prunable } from '../records/retention';
import { AppStore } from '../status/AppStore';
import { BackupRuns } from './scheduler/BackupRuns';
import { BackupScheduler, BackupStrategy } from './scheduler/BackupScheduler';
import { BackupSlots } from './scheduler/BackupSlots';
import { BackupStates } from './scheduler/BackupStates';
import { BackupStatuses } from './scheduler/BackupStatuses';
import { RepairActivity } from './scheduler/RepairActivity';
import { RunTracker } from './scheduler/RunTracker';
import { scheduleWarnings } from './settings';
import { SnapshotStrategy } from './snapshots/SnapshotStrategy';
import { SnapshotWriter } from './snapshots/SnapshotWriter';

interface Services {
  logger: LoggerService;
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
  Omit<ConstructorParameters<typeof SnapshotWriter>[0], keyof RunParts> &
  Pick<ConstructorParameters<typeof SnapshotStrategy>[0], 'isAlerted'> & {
    store: AppStore;
    statuses: BackupStatuses;
  };

/** Starts the one scheduler, unless both backups and snapshots are disabled. */
export function startSchedules(
  options: ScheduleOptions & RunParts,
  consul?: BackupStrategy,
): { memories: Prunable[]; stop(): Promise<void> } {
  const { snapshotSettings, tracker, runs, states } = options;
  const strategies = consul ? [consul] : [];
  if (snapshotSettings.disabled === undefined) {
    for (const warning of scheduleWarnings(snapshotSettings, 'snapshots'))
      options.logger.warn(warning);
    const writer = new SnapshotWriter(options);
    strategies.push(new SnapshotStrategy({ ...options, writer }));
  }
  if (strategies.length === 0) return { memories: [], stop: async () => {} };
  const scheduler = new BackupScheduler({ ...options, strategies });
  tracker.onFinished = () => scheduler.wake();
  scheduler.start();
  return {
    memories: [runs, states],
    async stop() {
      await Promise.all([scheduler.stop(), tracker.stop()]);
    },
  };
}
