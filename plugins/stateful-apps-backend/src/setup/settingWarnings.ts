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
import { durationWarnings } from '../lib/durationSettings';
import { AppStore } from '../state/AppStore';

const MAX_APPS = 5;

/** Settings, and schedules in annotations, that probably do not do what was meant. */
export function settingWarnings(options: {
  config: Config;
  backupSettings: BackupSettings;
  store: Pick<AppStore, 'records'>;
}): string[] {
  const { config, backupSettings, store } = options;
  const ofApps = [...store.records()].flatMap(({ view, statefulSet }) => {
    if (whyDisabled(backupSettings, view.ref, statefulSet)) return [];
    const schedule = scheduleOf(backupSettings, statefulSet);
    const warning =
      schedule?.source === 'annotation' && describeAmbiguity(schedule);
    return warning ? `${formatAppName(view.ref)}: ${warning}` : [];
  });
  const others = ofApps.length - MAX_APPS;
  return [
    ...overriddenSettings(config),
    ...durationWarnings(config),
    ...scheduleWarnings(backupSettings),
    ...ofApps.slice(0, MAX_APPS),
    ...(others > 0
      ? [`Other apps with an ambiguous schedule: ${others}.`]
      : []),
  ];
}
