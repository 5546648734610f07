import { createHash } from 'node:crypto';
import { ConflictError, ServiceUnavailableError } from '@backstage/errors';
import { AppRef, BackupManifest } from '@stateful-apps/backstage-plugin-common';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { Keyring, KEYS_SETTING } from './Keyring';
import {
  backupPaths,
  decodeManifest,
  encodeManifest,
  ManifestProblem,
  MAX_MANIFEST_BYTES,
} from './manifest';

type Backup = { id: string; app: AppRef };

/** The stored file is not the one that was verified. */
export class BadBackupFileError extends ConflictError {
  readonly problem: 'missing' | 'damaged';

  constructor(problem: 'missing' | 'damaged', message: string) {
    super(message);
    this.problem = problem;
  }
}

/** The two files of each backup in a store: the encrypted snapshot and the manifest. */
export class BackupFiles {
  readonly #store: BackupStore;
  readonly #keys: Keyring;

  constructor(store: BackupStore, keys: Keyring) {
    this.#store = store;
    this.#keys = keys;
  }

  /** An error of `snapshot` is rethrown unchanged, whatever the store makes of it. */
  async writeSnapshot(
    backup: Backup,
    snapshot: AsyncIterable<Uint8Array>,
    signal?: AbortSignal,
  ): Promise<BackupManifest['file']> {
    const keys = this.#keys;
    const hash = createHash('sha256');
    let bytes = 0;
    let sourceError: unknown;
    async function* ciphertext() {
      try {
        for await (const chunk of keys.encrypt(snapshot)) {
          hash.update(chunk);
          bytes += chunk.length;
          yield chunk;
        }
      } catch (error) {
        sourceError = error;
        throw error;
      }
    }
    const content = ciphertext();
    try {
      await this.#store.write(backupPaths(backup).file, content, { signal });
    } catch (error) {
      signal?.throwIfAborted();
      throw sourceError ?? storeError(this.#store, 'write to', error);
    } finally {
      content.return().catch(() => {});
    }
    if (sourceError) throw sourceError;
    return { bytes, sha256: hash.digest('hex'), recipient: keys.recipient };
  }

  /** Holds back the last chunk until the digest of the whole file has matched. */
  async *readSnapshot(
    backup: Backup & Pick<BackupManifest, 'file'>,
    signal?: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const { id, file } = backup;
    if (!this.#keys.has(file.recipient)) {
      throw new ConflictError(
        `Backup ${id} is encrypted to ${file.recipient}, and that key is not configured. Add its identity to ${KEYS_SETTING}.`,
      );
    }
    const store = this.#store;
    const path = backupPaths(backup).file;
    const bad = (problem: 'missing' | 'damaged', detail: string) =>
      new BadBackupFileError(
        problem,
        `Backup ${id} is ${problem}: the file ${path} in ${store.location} ${detail}. Use another backup, or put an intact copy of the file there.`,
      );
    const altered = () =>
      bad('damaged', 'was cut short or altered after it was written');

    let readError: unknown;
    async function* ciphertext() {
      const hash = createHash('sha256');
      let bytes = 0;
      try {
        for await (const chunk of store.read(path, { signal })) {
          bytes += chunk.length;
          hash.update(chunk);
          if (bytes > file.bytes) break;
          yield chunk;
        }
      } catch (error) {
        readError = isNotFound(error)
          ? bad('missing', 'does not exist')
          : storeError(store, 'read from', error);
        throw readError;
      }
      if (hash.digest('hex') !== file.sha256) throw altered();
    }

    let held: Uint8Array | undefined;
    try {
      const plaintext = this.#keys.decrypt(ciphertext(), file.recipient);
      for await (const chunk of plaintext) {
        signal?.throwIfAborted();
        if (held) yield held;
        held = chunk;
      }
    } catch {
      signal?.throwIfAborted();
      throw readError ?? altered();
    }
    if (held) yield held;
  }

  async writeManifest(
    manifest: BackupManifest,
    signal?: AbortSignal,
  ): Promise<void> {
    const bytes = encodeManifest(manifest, this.#keys);
    const path = backupPaths(manifest).manifest;
    // A manifest that cannot be read again would lose the backup with the database.
    if (typeof decodeManifest(bytes, path, this.#keys) === 'string') {
      throw new Error(
        `The manifest of backup ${manifest.id} is invalid or exceeds ${MAX_MANIFEST_BYTES} bytes.`,
      );
    }
    async function* content() {
      yield bytes;
    }
    await this.#store.write(path, content(), { signal }).catch(error => {
      signal?.throwIfAborted();
      throw storeError(this.#store, 'write to', error);
    });
  }

  /** Undefined if the manifest does not exist. */
  async readManifest(
    path: string,
  ): Promise<BackupManifest | ManifestProblem | undefined> {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    try {
      for await (const chunk of this.#store.read(path)) {
        chunks.push(chunk);
        bytes += chunk.length;
        if (bytes > MAX_MANIFEST_BYTES) return 'invalid';
      }
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw storeError(this.#store, 'read from', error);
    }
    return decodeManifest(Buffer.concat(chunks), path, this.#keys);
  }

  /** Deletes the manifest first, so that no manifest ever names a deleted file. */
  async delete(backup: Backup): Promise<void> {
    const { manifest, file } = backupPaths(backup);
    try {
      await this.#store.delete(manifest);
      await this.#store.delete(file);
    } catch (error) {
      throw storeError(this.#store, 'delete from', error);
    }
  }
}

export function storeError(
  store: BackupStore,
  action: string,
  error: unknown,
): Error {
  const { code, message, name } = error as NodeJS.ErrnoException;
  const isFull = code === 'ENOSPC' || code === 'EDQUOT';
  const cause = (message || code || name || String(error)).replace(/\.$/, '');
  const advice = isFull
    ? 'The store is full. Free space, or lower statefulApps.backups.retention.'
    : 'Check statefulApps.backups.store, and that the store is available to the backend.';
  return new ServiceUnavailableError(
    `Cannot ${action} the backup store ${store.location}: ${cause}. ${advice}`,
  );
}

/** By name, because a custom store can have its own copy of `@backstage/errors`. */
function isNotFound(error: unknown): boolean {
  return (error as Error).name === 'NotFoundError';
}
