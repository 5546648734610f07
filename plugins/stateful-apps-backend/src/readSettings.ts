import { Config } from '@backstage/config';
import { configuredClusters } from '@stateful-apps/backstage-plugin-common/internal';
import {
  readBackupSettings,
  readIntendedBackups,
  readMustSurvive,
} from './protection/settings';
import { readTestSettings } from './protection/restoreTests/settings';
import { readSnapshotSettings } from './protection/snapshotSettings';
import { PluginContext } from './context/createContext';
import { readCreateSettings } from './create/settings';
import { isTemporary } from './lib/database/openDatabase';
import { readRepairSettings } from './lib/repairSettings';

/**
 * The settings of the features that write. A feature that failed to start gives its fault as the reason for being disabled.
 *
 * @param rawConfig - still has the sections that cannot be read.
 */
export async function readSettings(context: PluginContext, rawConfig: Config) {
  const { config, boundary, retry, knex } = context;
  const isDatabaseTemporary = await retry.run(() => isTemporary(knex));
  const backupSettings = readBackupSettings(config);
  backupSettings.disabled =
    boundary.summaryOf('backup') ?? backupSettings.disabled;
  const repairSettings = readRepairSettings(config, { isDatabaseTemporary });
  repairSettings.off = boundary.summaryOf('repair') ?? repairSettings.off;
  const snapshotSettings = readSnapshotSettings(config, repairSettings);
  snapshotSettings.disabled =
    boundary.summaryOf('snapshots') ?? snapshotSettings.disabled;
  const testSettings = { ...readTestSettings(config), repair: repairSettings };
  testSettings.disabled =
    boundary.summaryOf('restore-tests') ?? testSettings.disabled;
  const createSettings = readCreateSettings(config);
  createSettings.fault = boundary.summaryOf('create');
  createSettings.off = createSettings.fault ?? createSettings.off;
  return {
    backupSettings,
    repairSettings,
    snapshotSettings,
    testSettings,
    createSettings,
    mustSurvive: readMustSurvive(config),
    missesBackups: boundary.summaryOf('backup')
      ? readIntendedBackups(rawConfig)
      : undefined,
    namedClusters: configuredClusters(rawConfig.getOptional('statefulApps')),
  };
}
