import { Config } from '@backstage/config';
import { overriddenSettings } from '@stateful-apps/backstage-plugin-common/internal';
import { BackupSettings, scheduleWarnings } from '../protection/settings';
import { SnapshotSettings } from '../protection/snapshotSettings';

/** Settings that have no effect. */
export function settingWarnings(options: {
  config: Config;
  backupSettings: BackupSettings;
  snapshotSettings?: SnapshotSettings;
  whyNotOwner?: string;
}): string[] {
  const { config, backupSettings, snapshotSettings, whyNotOwner } = options;
  return [
    ...overriddenSettings(config),
    ...scheduleWarnings(backupSettings),
    ...scheduleWarnings(snapshotSettings ?? {}, 'snapshots'),
    ...(whyNotOwner ? [whyNotOwner] : []),
  ];
}
