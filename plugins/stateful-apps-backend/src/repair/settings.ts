import { Config } from '@backstage/config';
import {
  AppRef,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common';
import {
  describeNearMiss,
  readNamespacesByCluster,
  withConfigProblems,
} from '../lib/config';

/** `statefulApps.repair`, without the tokens of clusters. */
export interface RepairSettings {
  /** Why nothing is repaired, and what to change; left out where something may be. */
  off?: string;
  /** The namespaces of each cluster in which apps may be repaired, by the name that plugin-kubernetes has for it. */
  clusters: ReadonlyMap<string, readonly string[]>;
  /** Encrypts what repairs save in the database. */
  backupKey: string;
  /** Earlier values of `backupKey`; they only decrypt. */
  previousBackupKeys?: readonly string[];
  /** Of each thing that is saved. */
  maxBackupBytes?: number;
  /** Quota for all repair backups together. */
  maxTotalBackupBytes?: number;
  /** IDs of `needs-person` repairs whose backups may expire. */
  resolvedRepairs?: readonly string[];
}

const PATH = 'statefulApps.repair';

/** As many characters as 24 random bytes have in base64. */
const MIN_KEY_LENGTH = 32;

/**
 * Reads `statefulApps.repair`. It is off unless it is switched on and the
 * permission framework is, too, and unless the journal of a repair and the data
 * that it saves outlive the backend.
 */
export function readRepairSettings(
  config: Config,
  { isDatabaseInMemory }: { isDatabaseInMemory: boolean },
): RepairSettings {
  if (config.getOptionalBoolean(`${PATH}.enabled`) !== true) {
    return disabledSettings(
      withConfigProblems(
        config,
        `${PATH}.enabled`,
        `Repairs are switched off; set ${PATH}.enabled to true and name clusters and namespaces in ${PATH}.clusters. The commands of the plan can be run by hand.`,
      ),
    );
  }
  if (config.getOptionalBoolean('permission.enabled') !== true) {
    return disabledSettings(
      'Repairs are refused, as permission.enabled is not true: everybody who is signed in could carry them out. Switch the permission framework on.',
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
        `Repairs are refused, as ${PATH}.backupKey has fewer than ${MIN_KEY_LENGTH} characters: the data that they save first are encrypted with it. Make one with: openssl rand -base64 32`,
      ),
    );
  }
  if (isDatabaseInMemory) {
    return disabledSettings(
      'Repairs are refused, as the database is in memory: what a repair has done and saved would be lost with the backend. Set backend.database to PostgreSQL or a file.',
    );
  }
  const clusters = readNamespacesByCluster(
    config.getOptionalConfigArray(`${PATH}.clusters`),
  );
  const maxBackupMiB = config.getOptionalNumber(`${PATH}.maxBackupMiB`);
  if (maxBackupMiB !== undefined && !(maxBackupMiB > 0)) {
    return disabledSettings(
      `Repairs are refused, as ${PATH}.maxBackupMiB is ${maxBackupMiB}: no data could be saved first. Set a size above 0, or leave it out.`,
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
    ...(totalMiB && { maxTotalBackupBytes: totalMiB * 1024 ** 2 }),
    ...(maxBackupMiB && { maxBackupBytes: maxBackupMiB * 1024 ** 2 }),
  };
}

function disabledSettings(reason: string): RepairSettings {
  return { off: reason, clusters: new Map(), backupKey: '' };
}

/** Why an app cannot be repaired from here, whoever asks; `undefined` where it can. */
export function repairDisabledReason(
  { off, clusters }: RepairSettings,
  ref: AppRef,
): string | undefined {
  if (off !== undefined) return off;
  const { cluster, namespace } = ref;
  if (matchesNamespace(clusters.get(cluster) ?? [], namespace))
    return undefined;
  return `Apps in namespace ${namespace} of cluster ${cluster} are not repaired from here: it is not named in statefulApps.repair.clusters.${describeNearMiss(
    clusters,
    ref,
  )} The commands of the plan can be run by hand.`;
}
