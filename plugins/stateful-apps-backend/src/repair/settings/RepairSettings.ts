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
