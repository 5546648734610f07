import { Config } from '@backstage/config';
import {
  formatAppName,
  overriddenSettings,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  BackupSettings,
  describeAmbiguity,
  scheduleOf,
  scheduleWarnings,
  whyDisabled,
} from '../backups/settings';
import { SnapshotSettings, whyNoSnapshots } from '../backups/volumes/settings';
import { durationWarnings } from '../lib/durationSettings';
import { AppStore } from '../state/AppStore';

const MAX_APPS = 5;

/** Settings, and schedules in annotations, that probably do not do what was meant. */
export function settingWarnings(options: {
  config: Config;
  backupSettings: BackupSettings;
  snapshotSettings?: SnapshotSettings;
  store: Pick<AppStore, 'records'>;
}): string[] {
  const { config, backupSettings, snapshotSettings, store } = options;
  const ofApps = [...store.records()].flatMap(({ view, statefulSet }) => {
    const isConsul = statefulSet.app.kind === 'consul';
    const isOff = isConsul
      ? whyDisabled(backupSettings, view.ref, statefulSet)
      : !snapshotSettings || whyNoSnapshots(snapshotSettings, view.ref);
    if (isOff) return [];
    const warning = describeAmbiguity(
      scheduleOf({}, statefulSet),
      isConsul ? 'backups' : 'snapshots',
    );
    return warning ? `${formatAppName(view.ref)}: ${warning}` : [];
  });
  const others = ofApps.length - MAX_APPS;
  return [
    ...overriddenSettings(config),
    ...durationWarnings(config),
    ...scheduleWarnings(backupSettings),
    ...scheduleWarnings(snapshotSettings ?? {}, 'snapshots'),
    ...ofApps.slice(0, MAX_APPS),
    ...(others > 0
      ? [`Other apps with an ambiguous schedule: ${others}.`]
      : []),
  ];
}
