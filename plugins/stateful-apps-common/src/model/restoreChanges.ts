/**
 * A consequence of a restore that needs attention.
 *
 * - `vault`: Vault stores its data in the keys that are restored.
 * - `access-returns`: deleted or changed tokens, policies, roles, auth methods or binding rules come back.
 * - `access-ends`: such records are deleted.
 * - `services-vanish`: service instances leave the catalog.
 * - `locks-change`: keys get another lock holder, or none.
 * - `auth-methods`: components that log in only at startup need a restart.
 * - `ca-changes`: the service mesh CA is replaced, so agents may need a restart.
 * - `held-keys`: a restore of selected keys leaves these locked keys alone.
 * - `prefix-siblings`: the prefix also matches keys outside the folder of that name.
 *
 * @public
 */
export interface RestoreWarning {
  code:
    | 'vault'
    | 'access-returns'
    | 'access-ends'
    | 'services-vanish'
    | 'locks-change'
    | 'auth-methods'
    | 'ca-changes'
    | 'held-keys'
    | 'prefix-siblings';
  /** The consequence and what to do. It names no record. */
  message: string;
  /** The number of records concerned. */
  count: number;
  /**
   * The first of these records. Absent if the caller may not see names.
   * @remarks `maxItems: 100`
   */
  names?: string[];
  /** With `vault`: set if the backup lacks Vault's data. */
  isDataDeleted?: true;
}

/** @public */
export type ChangeTotals = { added: number; changed: number; removed: number };

/** What a restore does to the records of one type. @public */
export interface RecordChanges {
  /** As in `SnapshotCounts`, such as `tokens` or `services`. @remarks `example: tokens` */
  type: string;
  /** The type's name for display. */
  title: string;
  totals: ChangeTotals;
  /**
   * The first records of each kind of change that have a name. Never holds a
   * secret. Absent if the caller may not see names.
   */
  items?: Array<{ name: string; change: 'added' | 'changed' | 'removed' }>;
}

/** What a restore changes in Consul's state. @public */
export interface RestoreChanges {
  /** The most dangerous first. */
  warnings: RestoreWarning[];
  /** Without the locked keys that a restore of selected keys leaves alone. */
  keys: ChangeTotals;
  /** The types besides keys that differ. Empty for a restore of selected keys. */
  records: RecordChanges[];
  /** Set if the caller may neither restore nor download the backup, and so gets only counts. */
  areNamesHidden?: true;
}

/** Selects keys by prefix, by name or by both. An empty object selects all keys. @public */
export interface KeySelection {
  prefix?: string;
  keys?: string[];
}
