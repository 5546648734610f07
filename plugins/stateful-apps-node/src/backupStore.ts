import { createExtensionPoint } from '@backstage/backend-plugin-api';

/**
 * Holds the files of backups: encrypted snapshots and their JSON manifests.
 *
 * A path is relative, and its segments are separated by `/`. The backend
 * creates only segments of letters, digits, `.`, `_` and `-`. All backend
 * replicas must see the same files.
 *
 * @public
 */
export interface BackupStore {
  /** Names the store in messages, such as `s3://bucket/prefix`. Must not contain a secret. */
  readonly location: string;

  /**
   * Set it only if the store knows where it is: `remote` if it outlives the clusters whose
   * backups it has. Default: `statefulApps.backups.store.copyLocation`, which can also lower it.
   */
  readonly copyLocation?: 'storage' | 'remote';

  /**
   * Streams `content` into a new file. The file must appear only when it is
   * complete and durable. If `content` throws, the write must fail.
   */
  write(
    path: string,
    content: AsyncIterable<Uint8Array>,
    options?: { signal?: AbortSignal },
  ): Promise<void>;

  /** Streams a file. Throws `NotFoundError` of `@backstage/errors` only if that file does not exist. */
  read(
    path: string,
    options?: { signal?: AbortSignal },
  ): AsyncIterable<Uint8Array>;

  /** The paths of all complete files, in any order. */
  list(): AsyncIterable<string>;

  /** Deletes a file. Succeeds if the file does not exist. */
  delete(path: string): Promise<void>;

  /** Deletes the data of writes that were interrupted before this time, if the store keeps any. */
  deleteIncomplete?(before: Date): Promise<void>;
}

/** Lets a backend module store backups elsewhere than in a directory or in S3. @public */
export interface BackupStoreExtensionPoint {
  /** Replaces the store of `statefulApps.backups.store`. Only one module can call this. */
  setStore(store: BackupStore): void;
}

/** The extension point for a custom {@link BackupStore}. @public */
export const backupStoreExtensionPoint =
  createExtensionPoint<BackupStoreExtensionPoint>({
    id: 'stateful-apps.backup-store',
  });
