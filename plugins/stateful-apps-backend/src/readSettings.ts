import { Config } from '@backstage/config';
import { FaultBoundary } from '@stateful-apps/backstage-plugin-common/internal';
import { readBackupSettings } from './backups/settings';
import { readSnapshotSettings } from './backups/volumes/settings';
import { readCreateSettings } from './create/settings';
import { readRepairSettings } from './lib/repairSettings';

/** The settings of the features that write. A feature that failed to start gives its fault as the reason for being disabled. */
export function readSettings(
  config: Config,
  boundary: FaultBoundary,
  database: { isDatabaseInMemory: boolean },
) {
  const backupSettings = readBackupSettings(config);
  backupSettings.disabled =
    boundary.summaryOf('backup') ?? backupSettings.disabled;
  const repairSettings = readRepairSettings(config, database);
  repairSettings.off = boundary.summaryOf('repair') ?? repairSettings.off;
  const snapshotSettings = readSnapshotSettings(config, repairSettings);
  snapshotSettings.disabled =
    boundary.summaryOf('snapshots') ?? snapshotSettings.disabled;
  const createSettings = readCreateSettings(config);
  createSettings.fault = boundary.summaryOf('create');
  createSettings.off = createSettings.fault ?? createSettings.off;
  return { backupSettings, repairSettings, snapshotSettings, createSettings };
}
