import { AppRef } from './ref';
import { RestoreChanges } from './restoreChanges';
import { RestoreTestCode } from './restoreTest';

/**
 * Why a backup was taken.
 *
 * - `quorum-lost`: from a surviving server, without a leader. It can lack the last writes.
 * - `safety`: just before a restore or an upgrade, as the way back.
 * - `upload`: a file from `consul snapshot save` that a user uploaded.
 *
 * @public
 */
export type BackupTrigger =
  'manual' | 'schedule' | 'after-repair' | 'quorum-lost' | 'safety' | 'upload';

/** Number of records in a snapshot by type, such as `keys`, `tokens`, `policies` and `configEntries`. @public */
export type SnapshotCounts = Record<string, number>;

/** The JSON manifest that is stored beside each encrypted snapshot. It holds no secrets. @public */
export interface BackupManifest {
  /** Version of the manifest and of the file layout in the store. */
  format: 1;
  /** Unique in the store, and safe in URLs and file names. */
  id: string;
  app: AppRef;
  /** UID of the StatefulSet. A recreated StatefulSet has another UID. */
  setUid: string;
  /** Entity references of the app's owners when the backup was taken. */
  owners: string[];
  trigger: BackupTrigger;
  /** The user who requested it. Absent for automatic backups. */
  createdBy?: string;
  /** When the snapshot was taken. Order backups by this, because a restore changes the Raft index. */
  createdAt: string;
  /**
   * When an upload arrived, if its snapshot states its own time. For an upload
   * without this field, `createdAt` is the time of the upload, and the age of
   * the data is unknown.
   */
  uploadedAt?: string;
  /** When the stored file was read back and verified. */
  verifiedAt: string;
  consul: {
    /** Raft index and term of the snapshot. */
    index: number;
    term: number;
    /** The snapshot does not contain these three, so an upload has none of them. */
    version?: string;
    edition?: 'community' | 'enterprise';
    datacenter?: string;
    /** Whether the cluster had ACLs enabled. Absent if unknown. */
    acl?: boolean;
    /** Raft node IDs of the servers, which tell a new cluster from the one before it. */
    nodeIds?: string[];
    /** The snapshot's cluster ID, which names its data. Absent without a service mesh CA, and in backups from 0.11.0 and earlier. */
    clusterId?: string;
  };
  /** The snapshot as Consul wrote it. */
  snapshot: {
    bytes: number;
    sha256: string;
    /** The size of the unpacked state. Absent in backups from 0.3.0 and earlier. */
    stateBytes?: number;
  };
  /** The stored file, and the age recipient (public key) that it is encrypted to. */
  file: { bytes: number; sha256: string; recipient: string };
  /** Absent if the records could not be counted. */
  counts?: SnapshotCounts;
  /**
   * When the cluster was found to have lost its data, if the backup was taken
   * after that loss and before a restore. Such a backup is not offered to
   * recover from the loss, and never displaces a backup from before it.
   */
  afterLossAt?: string;
  /**
   * Set if nobody had accepted that loss of all data yet. The backup does not
   * count as the last backup, and restoring it brings the loss back.
   */
  isDuringLoss?: boolean;
  /** With `isDuringLoss`: the cluster ID of the lost data, if it had one. */
  lostClusterId?: string;
  /** Set if the app required action when it was taken. Retention keeps the newest backup without it. */
  isOfUnhealthyApp?: boolean;
  /** Set on the first backup after a sharp drop in keys: the last backup from before the drop. */
  beforeDrop?: { id: string; createdAt: string; keys: number };
}

/** A trial restore of a backup into a scratch pod. @public */
export interface Rehearsal {
  id: string;
  backupId: string;
  state: 'running' | 'passed' | 'failed';
  startedAt: string;
  /** The user who requested it. Absent for scheduled rehearsals. */
  startedBy?: string;
  finishedAt?: string;
  /** How long Consul took to restore the snapshot. @remarks `type: number, minimum: 0` */
  restoreMs?: number;
  /** Records in the scratch pod after the restore. */
  counts?: SnapshotCounts;
  /** What a running rehearsal waits for, such as a node for its pod. */
  note?: string;
  /** Why it failed. */
  error?: string;
  /** Set if it failed. Only `Damaged` is the backup's fault; with any other code, the backup is not tested. */
  code?: RestoreTestCode;
  /** Set if it follows a rehearsal that found damage, with a new backup. */
  isRetest?: true;
}

/** A verified backup, as the API lists it. @public */
export interface BackupView extends BackupManifest {
  /** The latest rehearsal of this backup. */
  rehearsal?: Rehearsal;
  /**
   * Set if the backup is of an earlier StatefulSet with another owner. Using
   * it requires the download permission on its source, and confirmation.
   */
  isForeign?: boolean;
}

/** One attempt to take a backup. @public */
export interface BackupRun {
  /** @remarks `format: uuid` */
  id: string;
  trigger: BackupTrigger;
  state: 'running' | 'succeeded' | 'failed';
  startedAt: string;
  finishedAt?: string;
  /** Set once it has succeeded. */
  backupId?: string;
  bytes?: number;
  /** The problem, its cause and the fix. */
  error?: string;
}

/** The state of an app's backups, for the status line, the card and the fleet page. @public */
export interface BackupStatus {
  /** `failed`: the latest attempt failed, or no store is set. `overdue`: a scheduled backup is missing. `none`: no backup yet, or none that is as recent as the schedule promises. */
  state: 'ok' | 'failed' | 'overdue' | 'none';
  /** When the newest verified backup was taken. */
  lastAt?: string;
  /** For `none` in an app's view or summary: the end of the first hour of an app with PVCs. Until then, the UI does not warn. */
  graceEndsAt?: string;
  /** Set while an earlier backup holds data that the cluster lacks. */
  missingData?: {
    /**
     * - `KeysDropped`: a backup has far fewer keys than the backup before it.
     * - `Recreated`: the StatefulSet was recreated without its data.
     */
    reason: 'KeysDropped' | 'Recreated';
    /** When the drop was found, or the StatefulSet was created. */
    since: string;
    message: string;
    /** The backup that holds the data. For `Recreated`, only in the list of backups, if the caller may use that backup. */
    backupId?: string;
  };
}

/** What a user can do with backups. @public */
export type BackupOperation =
  'create' | 'upload' | 'download' | 'restore' | 'rehearse';

/** Response of `GET /apps/{cluster}/{namespace}/{name}/backups`. @public */
export interface BackupsView {
  /** Newest first. */
  items: BackupView[];
  /** Recent attempts, newest first. */
  runs: BackupRun[];
  status: BackupStatus;
  /** Why backups are disabled for this app. Absent if they are enabled. */
  disabled?: string;
  schedule?: {
    /** The cron expression or interval, as configured. */
    text: string;
    source: 'annotation' | 'config';
    nextAt?: string;
    /** Why the schedule is invalid. */
    error?: string;
  };
  /** Why no backup can be saved: no store is set. Earlier backups can still be restored. */
  storeError?: string;
  /** Problems that put backups at risk, such as a directory that backend replicas do not share. */
  warnings: string[];
  /** For each operation that the caller cannot perform, the reason. */
  denied: Partial<Record<BackupOperation, string>>;
  /** Set while the app has lost its data and a backup from before the loss exists. */
  recovery?: {
    backupId: string;
    /** When the loss was detected. Writes between the backup and this timestamp are lost. */
    lostAt: string;
    /** How much a restore of that backup does not bring back. */
    message: string;
  };
}

/** One key that a restore would add, change or remove. @public */
export interface KeyChange {
  key: string;
  change: 'added' | 'changed' | 'removed';
  /** Base64, and cut at a limit. Only on request, with the download permission. */
  values?: { backup?: string; live?: string; isTruncated?: boolean };
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/backups/{id}/diff`: the effect of a restore on the live cluster. @public */
export interface BackupDiff {
  backupId: string;
  /** When the live keys were read. */
  asOf: string;
  totals: Record<KeyChange['change'] | 'unchanged', number>;
  /** Sorted by key, and cut at a limit. `totals` counts all keys. */
  items: KeyChange[];
  isTruncated: boolean;
  /** Records of every type in the backup and in the live cluster. */
  counts: { backup: SnapshotCounts; live: SnapshotCounts };
  /** Warnings, and the changes to records besides keys. */
  changes?: RestoreChanges;
}
