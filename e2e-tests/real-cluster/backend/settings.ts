/**
 * The backend's name for the cluster, with all permissions of the read role.
 */
export const CLUSTER = 'real';

/** The same cluster, through a ServiceAccount that cannot read everything. */
export const NARROW_CLUSTER = 'narrow';

/**
 * The same cluster with only the roles of read.yaml and probe.yaml. Nothing is
 * created or repaired under this name.
 */
export const READ_ONLY_CLUSTER = 'read-only';

/** None of these files exists at first. */
export interface ConsulAccessFiles {
  tokenFile: string;
  repairTokenFile: string;
  snapshotTokenFile: string;
  caFile: string;
}

/** Where the backend stores backups, and the age identity that decrypts them. */
export interface BackupStore {
  directory: string;
  key: string;
}
