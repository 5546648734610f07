import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppRef,
  BackupManifest,
  BackupTrigger,
  BackupView,
  SnapshotCounts,
} from '@stateful-apps/backstage-plugin-common';

/** What the caller knows about a snapshot. The repository adds what it reads from the file. */
export type NewBackup = Pick<
  BackupManifest,
  'app' | 'setUid' | 'owners' | 'trigger' | 'createdBy' | 'isOfUnhealthyApp'
> & {
  consul: Omit<BackupManifest['consul'], 'index' | 'term'>;
  /** How the snapshot with this cluster ID relates to a loss. An upload defaults to the marks of a backup with its data. */
  marksOf?: (
    clusterId?: string,
  ) =>
    | Pick<BackupManifest, 'afterLossAt' | 'isDuringLoss' | 'lostClusterId'>
    | undefined;
  /** Default: when saving starts. */
  createdAt?: string;
  /** When the latest full restore ended. Keys that it removed are no loss. */
  restoredAt?: string;
};

/** What reading a whole snapshot shows. */
export interface SnapshotSummary {
  index: number;
  term: number;
  /** When Consul took the snapshot, by the server's clock, in milliseconds. Absent if the file does not say. */
  takenAtMs?: number;
  bytes: number;
  sha256: string;
  /** The size of `state.bin`, which Consul unpacks into its temp directory. */
  stateBytes: number;
  /** Absent if `state.bin` could not be decoded; its layout is internal to Consul. */
  counts?: SnapshotCounts;
  /** The highest version among the servers in the snapshot's catalog. */
  version?: string;
  /** Set only if the records show Enterprise. */
  edition?: 'enterprise';
  datacenter?: string;
  clusterId?: string;
}

/** Encrypted snapshots in a store, with their index in the database. */
export interface BackupRepository {
  /**
   * Encrypts and stores a snapshot, reads it back and verifies it. Only then
   * is it listed. After a failure nothing of it remains. An upload is
   * unwrapped first.
   */
  save(
    backup: NewBackup,
    snapshot: AsyncIterable<Uint8Array>,
    options?: { signal?: AbortSignal },
  ): Promise<BackupManifest>;

  /** Backups of every StatefulSet that has had this name, newest first. */
  list(app: AppRef): Promise<BackupManifest[]>;

  /**
   * Like `list`, with this StatefulSet's backups from before its cluster was
   * renamed. Retention never sees those.
   */
  listWithRenamed(
    app: AppRef,
    setUid: string | undefined,
  ): Promise<BackupManifest[]>;

  /** The backups of all apps, newest first. */
  listAll(): Promise<BackupManifest[]>;

  /** A backup of any app. */
  find(id: string): Promise<BackupManifest | undefined>;

  /** The decrypted snapshot. Throws, at the latest in place of the last chunk, if the file is missing, cut or altered. */
  read(
    backup: BackupManifest,
    options?: { signal?: AbortSignal },
  ): AsyncIterable<Uint8Array>;

  /** Reads the stored file to its end, and throws unless it is still a valid snapshot. */
  verify(
    backup: BackupManifest,
    options?: { signal?: AbortSignal },
  ): Promise<SnapshotSummary>;

  /** Whether the last `read` found the file cut or altered. */
  isDamaged(backup: BackupManifest): Promise<boolean>;

  /** Applies the retention policy to this installation's own backups, and spares those in `keep`. */
  prune(app: AppRef, options?: { keep?: string[] }): Promise<void>;
}

/** Takes a backup of a running app with the backup credential, and records the attempt. */
export interface BackupTaker {
  take(
    app: AppRef,
    options: {
      trigger: BackupTrigger;
      createdBy?: string;
      signal?: AbortSignal;
      /** Set for the undo of a restore, which is saved beside its backup even if no store is set. */
      isForUndo?: boolean;
      /** Called once if a peer change delays the snapshot. */
      onWait?: () => Promise<void>;
    },
  ): Promise<BackupManifest>;
}

/** A backup with the facts that `planRestore` needs. */
export type BackupToRestore = BackupView & {
  hasSameOwners?: boolean;
  isDamaged?: boolean;
  /** The app's own backups, newest first. */
  ownBackups?: BackupManifest[];
};

/** What a restore needs of backups. */
export interface RestoreSource {
  repository: BackupRepository;
  taker: BackupTaker;
  /** The app's current snapshot, without storing it. */
  readLive(
    ref: AppRef,
    options: { signal: AbortSignal },
  ): AsyncIterable<Uint8Array>;
  /**
   * A backup that the caller may use for this app, with `isForeign` set.
   *
   * @throws NotAllowedError if backups are disabled for the app.
   * @throws NotFoundError if it does not exist, or is foreign and the caller
   * lacks the download permission on its source.
   */
  resolveBackup(
    ref: AppRef,
    id: string,
    credentials: BackstageCredentials,
  ): Promise<BackupToRestore>;
}
