import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { FeatureContext } from '../core/FeatureContext';
import { repairDisabledReason, RepairSettings } from '../lib/repairSettings';
import { MISSING_STORE } from '../notifications/AdminAlerts';
import { idOf } from '../notifications/AppCases';
import { Alerts } from '../notifications/createNotifications';
import { Prunable } from '../records/retention';
import { Installation, readInstallation } from '../protection/installation';
import { RestoreTests } from '../protection/restoreTests/RestoreTests';
import { TestTable } from '../protection/restoreTests/TestTable';
import { Rehearsals } from './rehearsal/Rehearsals';
import {
  BackupStorage,
  createBackupStorage,
} from './repository/createBackupStorage';
import { BackupRunner } from './runs/BackupRunner';
import { BackupStrategy } from '../protection/scheduler/BackupScheduler';
import { ConsulStatus } from './runs/ConsulStatus';
import { ConsulStrategy } from './runs/ConsulStrategy';
import { LiveSnapshots } from './runs/LiveSnapshots';
import { BackupAccess } from './service/BackupAccess';
import { BackupPermissions } from './service/BackupPermissions';
import { BackupService } from './service/BackupService';
import { BackupSettings, scheduleWarnings } from '../protection/settings';
import {
  createRunParts,
  RunParts,
  ScheduleOptions,
  startSchedules,
} from '../protection/startSchedules';
import { RestoreSource } from './types';

type Options = FeatureContext &
  Omit<ScheduleOptions, keyof Installation | 'isAlerted'> & {
    settings: BackupSettings;
    repairSettings: RepairSettings;
    /** From the extension point. */
    backupStore?: BackupStore;
    /** The clusters that any setting names. */
    namedClusters: ReadonlySet<string>;
    alerts: Alerts;
    tests: RestoreTests;
    testTable: TestTable;
  };

export interface Backups {
  permissions: BackupPermissions;
  /** Why backups are disabled for every app. */
  disabled?: string;
  /** Absent if backups are disabled for every app. */
  forRestore?: RestoreSource;
  /** Absent if backups are disabled for every app. */
  storage?: BackupStorage;
  whyNotOwner?: string;
  memories: Prunable[];
  stop(): Promise<void>;
}

/** Assembles backups, and starts the scheduler of backups and snapshots. */
export async function createBackups(options: Options): Promise<Backups> {
  const { disabled } = options.settings;
  const isRetired = (cluster: string) =>
    options.fleet.isUnlisted(cluster) && !options.namedClusters.has(cluster);
  const { knex, config, alerts, retry } = options;
  const installation = await retry.run(() => readInstallation(knex, config));
  const isSaving = !disabled || !options.snapshotSettings.disabled;
  const whyNotOwner = isSaving ? installation.whyNotOwner : undefined;
  if (whyNotOwner) {
    options.logger.warn(whyNotOwner);
    alerts.adminAlerts.report('database-not-adopted', {
      title: 'Backups and snapshots do not expire',
      description: whyNotOwner,
      severity: 'normal',
    });
  }
  const parts = {
    ...{ ...options, ...createRunParts(options), ...installation, isRetired },
    isAlerted: (ref: AppRef, uid: string) =>
      alerts.table.told({ kind: 'schedule', subject: idOf(ref, uid) }) !==
      undefined,
  };
  const consul = disabled ? undefined : await startBackups(parts);
  const { service, forRestore, storage } = consul ?? {};
  const { memories, stop } = startSchedules(parts, consul?.strategy);
  const permissions = new BackupPermissions({
    ...options,
    service,
    whyNoRepairs: ref => repairDisabledReason(options.repairSettings, ref),
  });
  return {
    permissions,
    disabled,
    forRestore,
    storage,
    whyNotOwner,
    memories,
    async stop() {
      await Promise.all([stop(), consul?.stop()]);
    },
  };
}

async function startBackups(
  options: Options &
    RunParts &
    Installation & { isRetired: (cluster: string) => boolean },
): Promise<
  Pick<Backups, 'forRestore' | 'storage' | 'stop'> & {
    service: BackupService;
    strategy: BackupStrategy;
  }
> {
  const { settings, alerts, apps, clock, logger } = options;
  const storage = await createBackupStorage({
    ...options,
    store: options.backupStore,
  });
  const { repository, storeError } = storage;
  const gateway = options.backupGateway;
  const parts = {
    ...options,
    storage,
    storeError,
    repository,
    snapshots: new LiveSnapshots({ apps, gateway, clock }),
    access: new BackupAccess({ ...options, repository }),
    rehearsals: new Rehearsals({
      ...options,
      repository,
      gateway: options.repairGateway,
      inputs: ref => options.inputs.inputsOf(ref),
    }),
  };
  const { access, rehearsals } = parts;
  const status = new ConsulStatus(parts);
  const runner = new BackupRunner({
    ...parts,
    ownersOf: record => access.ownersOf(record),
    rehearsing: () => rehearsals.inUse(),
  });

  if (storeError) {
    const title = 'Consul backups need a persistent store';
    alerts.adminAlerts.report(MISSING_STORE, {
      title,
      description: storeError,
      severity: 'high',
    });
  }
  for (const warning of scheduleWarnings(settings)) logger.warn(warning);
  await options.scheduler.scheduleTask({
    id: 'maintain-backup-store',
    frequency: { minutes: 1 },
    timeout: { hours: 1 },
    scope: 'local',
    fn: () => storage.maintain(),
  });

  return {
    service: new BackupService({ ...parts, runner, status }),
    forRestore: {
      repository,
      taker: runner,
      readLive: (...parameters) => parts.snapshots.read(...parameters),
      resolveBackup: (...parameters) => access.resolveToRestore(...parameters),
    },
    storage,
    strategy: new ConsulStrategy({ ...parts, runner, status }),
    stop: () => rehearsals.stop(),
  };
}
