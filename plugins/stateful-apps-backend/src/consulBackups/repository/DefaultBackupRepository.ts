import { LoggerService } from '@backstage/backend-plugin-api';
import { ConflictError, InputError } from '@backstage/errors';
import { AppRef, BackupManifest } from '@stateful-apps/backstage-plugin-common';
import {
  backupBeforeDrop,
  originOf,
  expiredBackups,
  isForeignBackup,
  RetentionPolicy,
} from '@stateful-apps/engine/backups';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Clock, isoTime } from '../../lib/clock';
import { appColumns } from '../../lib/database/queries';
import { InvalidSnapshotError } from '../archive/archive';
import { inspectSnapshot } from '../archive/inspectSnapshot';
import { BackupRepository, NewBackup, SnapshotSummary } from '../types';
import { BackupFiles, BadBackupFileError } from './BackupFiles';
import { BackupIndex, BackupState } from './BackupIndex';
import { isBackupId, newBackupId } from './manifest';

/** Consul has had snapshots since 2016. */
const FIRST_SNAPSHOT_MS = Date.UTC(2016, 0);
const MAX_SKEW_MS = 10 * 60_000;

const DISCARD_MS = 3_000;

interface Options {
  files: BackupFiles;
  index: BackupIndex;
  retention: RetentionPolicy;
  maxBytes: number;
  /** Resolves when the index can be read. After a lost database it is filled from the store first. */
  indexed: () => Promise<void>;
  isRetired: (cluster: string) => boolean;
  clock: Clock;
  logger: LoggerService;
}

/**
 * Saves in this order: intent in the index, encrypted file, verification,
 * manifest, listing. A manifest in the store thus proves a verified backup.
 */
export class DefaultBackupRepository implements BackupRepository {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async save(
    backup: NewBackup,
    snapshot: AsyncIterable<Uint8Array>,
    { signal }: { signal?: AbortSignal } = {},
  ): Promise<BackupManifest> {
    const { files, index, clock, maxBytes } = this.#options;
    signal?.throwIfAborted();
    const { createdAt = isoTime(clock) } = backup;
    const id = newBackupId(createdAt);
    const app = appColumns(backup.app);
    const isUpload = backup.trigger === 'upload';
    await index.begin({ id, app, createdAt });
    try {
      const source = limit(snapshot, maxBytes, signal);
      const file = await files.writeSnapshot({ id, app }, source, signal);
      const summary = await inspectSnapshot(
        files.readSnapshot({ id, app, file }, signal),
        { isUpload },
      );
      const earlier = await this.#withRenamed(app, backup.setUid);
      const { afterLossAt, isDuringLoss, lostClusterId } =
        backup.marksOf?.(summary.clusterId) ??
        (isUpload ? originOf(summary, earlier) : undefined) ??
        {};
      const manifest = withoutUndefined<BackupManifest>({
        format: 1,
        id,
        app,
        setUid: backup.setUid,
        owners: backup.owners,
        trigger: backup.trigger,
        createdBy: backup.createdBy,
        createdAt,
        ...(isUpload && datesOfUpload(summary, createdAt)),
        verifiedAt: isoTime(clock),
        consul: {
          ...backup.consul,
          index: summary.index,
          term: summary.term,
          version: backup.consul.version ?? summary.version,
          edition: backup.consul.edition ?? summary.edition,
          datacenter: backup.consul.datacenter ?? summary.datacenter,
          clusterId: summary.clusterId,
        },
        snapshot: {
          bytes: summary.bytes,
          sha256: summary.sha256,
          stateBytes: summary.stateBytes,
        },
        file,
        counts: summary.counts,
        afterLossAt,
        isDuringLoss,
        lostClusterId,
        isOfUnhealthyApp: backup.isOfUnhealthyApp,
      });
      const beforeDrop = backupBeforeDrop(manifest, earlier, backup.restoredAt);
      if (beforeDrop) manifest.beforeDrop = beforeDrop;
      await files.writeManifest(manifest, signal);
      await index.add(manifest);
      return manifest;
    } catch (error) {
      await this.#discard({ id, app }, signal);
      if (isUpload && error instanceof InvalidSnapshotError)
        throw new InputError(`${error.message} ${error.fix}`);
      throw error instanceof BadBackupFileError
        ? new ConflictError(
            `The snapshot was not saved: the file was ${error.problem} when it was read back. Check the backup store.`,
          )
        : error;
    }
  }

  async listAll(): Promise<BackupManifest[]> {
    await this.#options.indexed();
    return this.#options.index.listAll();
  }

  async list(app: AppRef): Promise<BackupManifest[]> {
    await this.#options.indexed();
    return this.#options.index.list(app, 'verified');
  }

  async listWithRenamed(
    app: AppRef,
    setUid: string | undefined,
  ): Promise<BackupManifest[]> {
    await this.#options.indexed();
    return this.#withRenamed(app, setUid);
  }

  async find(id: string): Promise<BackupManifest | undefined> {
    if (!isBackupId(id)) return undefined;
    await this.#options.indexed();
    return this.#options.index.find(id);
  }

  async *read(
    backup: BackupManifest,
    { signal }: { signal?: AbortSignal } = {},
  ): AsyncGenerator<Uint8Array> {
    const { files, index, logger } = this.#options;
    // The outcome of the read does not depend on the database.
    const move = (from: BackupState[], to: BackupState) =>
      index.move(backup.id, from, to).catch(error => {
        logger.warn(`Cannot mark backup ${backup.id} as ${to}: ${error}`);
      });
    try {
      yield* files.readSnapshot(backup, signal);
    } catch (error) {
      if (error instanceof BadBackupFileError) {
        await move(['verified'], error.problem);
      }
      throw error;
    }
    await move(['missing', 'damaged'], 'verified');
  }

  verify(
    backup: BackupManifest,
    options?: { signal?: AbortSignal },
  ): Promise<SnapshotSummary> {
    return inspectSnapshot(this.read(backup, options));
  }

  async isDamaged({ app, id }: BackupManifest): Promise<boolean> {
    const damaged = await this.#options.index.list(app, 'damaged');
    return damaged.some(it => it.id === id);
  }

  async prune(
    app: AppRef,
    { keep = [] }: { keep?: string[] } = {},
  ): Promise<void> {
    const { index, indexed, retention, clock } = this.#options;
    await indexed();
    const expired = expiredBackups(
      await index.listOwn(app),
      retention,
      clock.now(),
    );
    for (const backup of expired.reverse()) {
      if (!keep.includes(backup.id)) await this.#delete(backup);
    }
  }

  async #withRenamed(
    ref: AppRef,
    setUid: string | undefined,
  ): Promise<BackupManifest[]> {
    const { index, isRetired } = this.#options;
    // The database index starts with the cluster, so the query names the clusters.
    const retired = (await index.clusters()).filter(isRetired);
    const backups = await index.listAcross([ref.cluster, ...retired], ref);
    return backups.filter(
      it =>
        it.app.cluster === ref.cluster ||
        !isForeignBackup(it, { ref, setUid, owners: [], isRetired }),
    );
  }

  /** Deletes a failed backup. After a cancellation, a silent store must not hold up a shutdown. */
  async #discard(
    backup: { id: string; app: AppRef },
    signal?: AbortSignal,
  ): Promise<void> {
    const deleted = this.#delete(backup).catch(cause =>
      this.#options.logger.warn(
        `The files of the failed backup ${backup.id} will be deleted later: ${cause.message}`,
      ),
    );
    const done = new AbortController();
    const givenUp = async () => {
      const options = { signal: done.signal };
      if (!signal) return deleted;
      if (!signal.aborted) await once(signal, 'abort', options);
      return setTimeout(DISCARD_MS, undefined, options);
    };
    await Promise.race([deleted, givenUp().catch(() => {})]);
    done.abort();
  }

  async #delete(backup: { id: string; app: AppRef }): Promise<void> {
    const { files, index } = this.#options;
    await index.move(backup.id, ['saving', 'verified'], 'deleting');
    await files.delete(backup);
    await index.remove(backup.id);
  }
}

/** The snapshot's own time, unless the server's clock was obviously wrong. */
function datesOfUpload(
  { takenAtMs = NaN }: SnapshotSummary,
  uploadedAt: string,
): Pick<BackupManifest, 'createdAt' | 'uploadedAt'> {
  const now = Date.parse(uploadedAt);
  return takenAtMs >= FIRST_SNAPSHOT_MS && takenAtMs <= now + MAX_SKEW_MS
    ? {
        createdAt: new Date(Math.min(takenAtMs, now)).toISOString(),
        uploadedAt,
      }
    : { createdAt: uploadedAt };
}

/** Fails when the snapshot is too large, and when the signal aborts, also while the source is stalled. */
async function* limit(
  snapshot: AsyncIterable<Uint8Array>,
  maxBytes: number,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const iterator = snapshot[Symbol.asyncIterator]();
  let interrupt: (reason: unknown) => void = () => {};
  const onAbort = () => interrupt(signal?.reason);
  signal?.addEventListener('abort', onAbort);
  const read = () =>
    new Promise<IteratorResult<Uint8Array>>((resolve, reject) => {
      signal?.throwIfAborted();
      interrupt = reject;
      iterator.next().then(resolve, reject);
    });
  try {
    let bytes = 0;
    for (let next = await read(); !next.done; next = await read()) {
      bytes += next.value.length;
      if (bytes > maxBytes) {
        throw new InputError(
          `The snapshot exceeds ${maxBytes / 2 ** 20} MiB. Raise statefulApps.backups.maxSnapshotMiB.`,
        );
      }
      yield next.value;
    }
  } finally {
    signal?.removeEventListener('abort', onAbort);
    iterator.return?.().catch(() => {});
  }
}

/** Makes the result of `save` equal to what `list` parses later. */
function withoutUndefined<T>(value: T): T {
  return JSON.parse(JSON.stringify(value));
}
