import { Config } from '@backstage/config';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { matchesNamespace } from '@stateful-apps/backstage-plugin-common/internal';
import {
  describeNearMiss,
  readNamespacesByCluster,
  withConfigProblems,
} from './config';

/** `statefulApps.repair`, without the tokens of clusters. */
export interface RepairSettings {
  /** Why repairs are disabled, and the fix. Absent if they are enabled. */
  off?: string;
  /**
   * The namespaces in which repairs are enabled, by the cluster's name in the
   * Kubernetes plugin.
   */
  clusters: ReadonlyMap<string, readonly string[]>;
  /** Encrypts what repairs save in the database. */
  backupKey: string;
  /** Earlier values of `backupKey`; they only decrypt. */
  previousBackupKeys?: readonly string[];
  /** The limit for each saved file. */
  maxBackupBytes?: number;
  /** Quota for all repair backups together. */
  maxTotalBackupBytes?: number;
  /** IDs of `needs-person` repairs whose backups may expire. */
  resolvedRepairs?: readonly string[];
  /** `false` disables the unattended recovery checks. */
  recoveryChecks?: boolean;
  /** `statefulApps.senderOnlyPolicies`. */
  senderOnlyPolicies?: readonly string[];
}

const PATH = 'statefulApps.repair';

/** The length of 24 random bytes in base64. */
const MIN_KEY_LENGTH = 32;

/**
 * Reads `statefulApps.repair`. Repairs also require the permission framework,
 * and a database in which the journal and saved data survive a restart.
 */
export function readRepairSettings(
  config: Config,
  { isDatabaseTemporary }: { isDatabaseTemporary: boolean },
): RepairSettings {
  if (config.getOptionalBoolean(`${PATH}.enabled`) !== true) {
    return disabledSettings(
      withConfigProblems(
        config,
        `${PATH}.enabled`,
        `Repairs are disabled. Set ${PATH}.enabled to true, and list clusters and namespaces in ${PATH}.clusters. You can still run the plan's commands manually.`,
      ),
    );
  }
  if (config.getOptionalBoolean('permission.enabled') !== true) {
    return disabledSettings(
      'Repairs are disabled, because every signed-in user could run them. Set permission.enabled to true.',
    );
  }
  // Not trimmed: existing backups are encrypted with the exact value.
  const backupKey = config.getOptional(`${PATH}.backupKey`)
    ? config.getString(`${PATH}.backupKey`)
    : '';
  if (backupKey.length < MIN_KEY_LENGTH) {
    return disabledSettings(
      withConfigProblems(
        config,
        `${PATH}.backupKey`,
        `Repairs are disabled because ${PATH}.backupKey has fewer than ${MIN_KEY_LENGTH} characters. It encrypts the data that a repair saves first. Generate a key with: openssl rand -base64 32`,
      ),
    );
  }
  if (isDatabaseTemporary) {
    return disabledSettings(
      "Repairs are disabled because the database is in memory or embedded, so a repair's journal and backups would be lost when the backend stops. Set backend.database to a PostgreSQL server or a SQLite file.",
    );
  }
  const clusters = readNamespacesByCluster(
    config.getOptionalConfigArray(`${PATH}.clusters`),
  );
  const maxBackupMiB = config.getOptionalNumber(`${PATH}.maxBackupMiB`);
  if (maxBackupMiB !== undefined && !(maxBackupMiB > 0)) {
    return disabledSettings(
      `Repairs are disabled because ${PATH}.maxBackupMiB is ${maxBackupMiB}, so no backup could be saved. Set a size above 0, or remove the setting.`,
    );
  }
  const totalMiB = config.getOptionalNumber(`${PATH}.maxTotalBackupMiB`);
  if (totalMiB !== undefined && !(totalMiB > 0)) {
    return disabledSettings(
      `Repairs are disabled because ${PATH}.maxTotalBackupMiB is ${totalMiB}, so no backup could be saved. Set a size above 0, or remove the setting.`,
    );
  }
  return {
    clusters,
    backupKey,
    previousBackupKeys: config.getOptionalStringArray(
      `${PATH}.previousBackupKeys`,
    ),
    resolvedRepairs: config
      .getOptionalStringArray(`${PATH}.resolvedRepairs`)
      ?.map(id => id.trim().toLowerCase()),
    recoveryChecks: config.getOptionalBoolean(`${PATH}.recoveryChecks`),
    senderOnlyPolicies: config.getOptionalStringArray(
      'statefulApps.senderOnlyPolicies',
    ),
    ...(totalMiB && { maxTotalBackupBytes: totalMiB * 1024 ** 2 }),
    ...(maxBackupMiB && { maxBackupBytes: maxBackupMiB * 1024 ** 2 }),
  };
}

function disabledSettings(reason: string): RepairSettings {
  return { off: reason, clusters: new Map(), backupKey: '' };
}

/**
 * Why repairs are disabled for an app, for every user; `undefined` if they are
 * enabled.
 */
export function repairDisabledReason(
  { off, clusters }: RepairSettings,
  ref: AppRef,
): string | undefined {
  if (off !== undefined) return off;
  const { cluster, namespace } = ref;
  if (matchesNamespace(clusters.get(cluster) ?? [], namespace))
    return undefined;
  return `Repairs are disabled in namespace ${namespace} of cluster ${cluster}. Add it to statefulApps.repair.clusters.${describeNearMiss(clusters, ref)} You can still run the plan's commands manually.`;
}
