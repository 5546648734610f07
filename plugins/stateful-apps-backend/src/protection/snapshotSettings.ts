import { Config } from '@backstage/config';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { RetentionTiers } from '@stateful-apps/engine/backups';
import { withConfigProblems } from '../lib/config';
import { repairDisabledReason, RepairSettings } from '../lib/repairSettings';
import { readCount, readSchedule, requireRules, Schedule } from './settings';

const PATH = 'statefulApps.snapshots';

/** What `statefulApps.snapshots` says about schedules. */
export interface SnapshotSettings {
  /** Why no app gets scheduled snapshots. */
  disabled?: string;
  /** For apps without the annotation. */
  schedule?: Schedule;
  retention: RetentionTiers;
  /** Snapshots are taken with the repair credential, in its namespaces. */
  repair: RepairSettings;
}

export function readSnapshotRetention(config: Config): RetentionTiers {
  const key = `${PATH}.retention`;
  return requireRules(config, key, {
    last: readCount(config, `${key}.last`, 1) ?? 2,
    daily: readCount(config, `${key}.daily`, 0) ?? 7,
    weekly: readCount(config, `${key}.weekly`, 0) ?? 0,
  });
}

export function readSnapshotSettings(
  config: Config,
  repair: RepairSettings,
): SnapshotSettings {
  const isEnabled = config.getOptionalBoolean(`${PATH}.enabled`) === true;
  return {
    disabled: isEnabled
      ? repair.off && `Scheduled snapshots require repairs. ${repair.off}`
      : withConfigProblems(
          config,
          `${PATH}.enabled`,
          `Scheduled snapshots are disabled. Set ${PATH}.enabled to true.`,
        ),
    schedule: readSchedule(config, `${PATH}.schedule`),
    retention: readSnapshotRetention(config),
    repair,
  };
}

/** Why no schedule takes snapshots of an app, or `undefined` if one can. */
export function whyNoSnapshots(
  { disabled, repair }: SnapshotSettings,
  ref: AppRef,
): string | undefined {
  if (disabled !== undefined) return disabled;
  return (
    repairDisabledReason(repair, ref) &&
    `Scheduled snapshots are disabled in namespace ${ref.namespace} of cluster ${ref.cluster}. Add it to statefulApps.repair.clusters.`
  );
}
