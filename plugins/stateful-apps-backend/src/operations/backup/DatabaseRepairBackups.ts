import { toError } from '@backstage/errors';
import { RepairBackup } from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { createHash, randomUUID } from 'node:crypto';
import { Clock, isoTime } from '../../lib/clock';
import { freeBytes } from '../../lib/database/openDatabase';
import { RepairHold } from '../journal/RepairJournal';
import { withRepairLock } from '../journal/withRepairLock';
import { BackupCipher, keyIdOf } from './BackupCipher';
import { RepairBackups } from './RepairBackups';

/**
 * Splits a stream into chunks of one size. The last can be smaller, and is
 * empty for an empty stream.
 */
async function* inChunks(
  bytes: AsyncIterable<Uint8Array>,
  size: number,
): AsyncGenerator<{ chunk: Buffer; isLast: boolean }> {
  let rest = Buffer.alloc(0);
  for await (const more of bytes) {
    rest = Buffer.concat([rest, more]);
    // A remainder of exactly one chunk may be the last chunk.
    while (rest.length > size) {
      yield { chunk: rest.subarray(0, size), isLast: false };
      rest = rest.subarray(size);
    }
  }
  yield { chunk: rest, isLast: true };
}

interface BackupRow {
  id: string;
  repair_id: string;
  name: string;
  made_at: string;
  salt: string;
  /** `null` in rows of the first release. */
  key_id: string | null;
  /** The PostgreSQL driver returns a string. */
  size: number | string | null;
  chunks: number | null;
  sha256: string | null;
}

/** What is needed to decrypt a copy. */
type StoredCopy = Pick<BackupRow, 'id' | 'repair_id' | 'name' | 'chunks'>;

interface ChunkRow {
  backup_id: string;
  number: number;
  bytes: Buffer;
}

const BACKUPS = 'repair_backups';
const CHUNKS = 'repair_backup_chunks';

const MIB = 1024 ** 2;
const CHUNK_BYTES = 256 * 1024;
const MAX_BYTES = 1024 * MIB;
/** The default quota, as a multiple of the limit for one copy. */
const QUOTA_COPIES = 10;
const KEPT_MS = 7 * 24 * 3_600_000;

/**
 * Stores encrypted repair backups in Backstage's database (SQLite or
 * PostgreSQL).
 */
export class DatabaseRepairBackups implements RepairBackups {
  readonly #knex: Knex;
  /** The first key encrypts; all decrypt. */
  readonly #keys: readonly string[];
  readonly #clock: Clock;
  readonly #maxBytes: number;
  readonly #maxTotalBytes: number;
  readonly #resolvedRepairs: readonly string[];

  constructor(options: {
    /** From `openDatabase`. */
    knex: Knex;
    key: string;
    previousKeys?: readonly string[];
    clock: Clock;
    maxBytes?: number;
    maxTotalBytes?: number;
    /** IDs of `needs-person` repairs whose copies may expire. */
    resolvedRepairs?: readonly string[];
  }) {
    this.#knex = options.knex;
    this.#keys = [options.key, ...(options.previousKeys ?? [])];
    this.#clock = options.clock;
    this.#maxBytes = options.maxBytes ?? MAX_BYTES;
    this.#maxTotalBytes =
      options.maxTotalBytes ?? QUOTA_COPIES * this.#maxBytes;
    this.#resolvedRepairs = options.resolvedRepairs ?? [];
  }

  freeBytes(): Promise<number | undefined> {
    return freeBytes(this.#knex);
  }

  async save(
    hold: RepairHold,
    name: string,
    bytes: AsyncIterable<Uint8Array>,
    verify?: (stored: AsyncIterable<Uint8Array>) => Promise<void>,
  ): Promise<RepairBackup> {
    const [key] = this.#keys;
    const cipher = new BackupCipher(key);
    const place = { repair_id: hold.id, name };
    const copy = { id: randomUUID(), ...place };
    await this.#deleteIncomplete(hold, name);
    await written(
      name,
      this.#knex(BACKUPS).insert({
        ...copy,
        made_at: isoTime(this.#clock),
        salt: cipher.salt,
        key_id: keyIdOf(key),
      }),
    );
    try {
      const { size, chunks, sha256 } = await this.#fill(copy, cipher, bytes);
      await verify?.(this.#open({ ...copy, chunks }, cipher));
      // Other copies may have been completed while this one was written.
      this.#requireQuota(name, size, await this.#usedByOthers(place));
      // A holder that lost the lock may have read data that has changed since.
      await withRepairLock(this.#knex, hold, {}, async tx => {
        const earlier = this.#complete(hold.id).where({ name }).transacting(tx);
        await this.#delete(await earlier.pluck('id'), tx);
        await tx<BackupRow>(BACKUPS)
          .where({ id: copy.id })
          .update({ size, chunks, sha256 });
      });
      return { name, bytes: size, sha256 };
    } catch (error) {
      // If this fails too, the next attempt or pruning deletes the rows.
      await this.#delete([copy.id]).catch(() => {});
      throw error;
    }
  }

  /** Deletes what a crashed attempt left, which the quota does not count. */
  async #deleteIncomplete(hold: RepairHold, name: string): Promise<void> {
    const ids = await this.#knex<BackupRow>(BACKUPS)
      .where({ repair_id: hold.id, name })
      .whereNull('sha256')
      .pluck('id');
    if (ids.length === 0) return;
    await withRepairLock(this.#knex, hold, {}, tx => this.#delete(ids, tx));
  }

  async #fill(
    { id, repair_id: repairId, name }: Omit<StoredCopy, 'chunks'>,
    cipher: BackupCipher,
    bytes: AsyncIterable<Uint8Array>,
  ): Promise<{ size: number; chunks: number; sha256: string }> {
    const used = await this.#usedByOthers({ repair_id: repairId, name });
    const hash = createHash('sha256');
    let size = 0;
    let number = 0;
    for await (const { chunk, isLast } of inChunks(bytes, CHUNK_BYTES)) {
      size += chunk.length;
      if (size > this.#maxBytes) {
        throw new Error(
          `${name} exceeds ${Math.floor(this.#maxBytes / MIB)} MiB compressed. Raise statefulApps.repair.maxBackupMiB, or run the plan's commands manually.`,
        );
      }
      this.#requireQuota(name, size, used);
      hash.update(chunk);
      const sealed = cipher.seal(chunk, { repairId, name, number, isLast });
      await written(
        name,
        this.#knex(CHUNKS).insert({ backup_id: id, number, bytes: sealed }),
      );
      number += 1;
    }
    return { size, chunks: number, sha256: hash.digest('hex') };
  }

  /** The size of all complete copies, except the one that is being replaced. */
  async #usedByOthers({
    repair_id,
    name,
  }: Pick<BackupRow, 'repair_id' | 'name'>): Promise<number> {
    const [{ total }] = await this.#knex(BACKUPS)
      .whereNot(same => same.where({ repair_id, name }))
      .sum({ total: 'size' });
    return Number(total ?? 0);
  }

  #requireQuota(name: string, size: number, used: number): void {
    if (used + size <= this.#maxTotalBytes) return;
    const quota = Math.floor(this.#maxTotalBytes / MIB);
    throw new Error(
      `${name} does not fit into the quota for repair backups: other copies use ${Math.ceil(used / MIB)} of ${quota} MiB. Raise statefulApps.repair.maxTotalBackupMiB, or run the plan's commands manually.`,
    );
  }

  async list(repairId: string): Promise<RepairBackup[]> {
    const rows = await this.#complete(repairId).orderBy('name');
    return rows.map(({ name, size, sha256 }) => ({
      name,
      bytes: Number(size),
      sha256: sha256 ?? '',
    }));
  }

  async read(
    repairId: string,
    name: string,
  ): Promise<AsyncIterable<Uint8Array> | undefined> {
    const row = await this.#complete(repairId).where({ name }).first();
    return row && this.#open(row, await this.#cipherFor(row));
  }

  async prune(): Promise<void> {
    const before = new Date(this.#clock.now() - KEPT_MS).toISOString();
    // After a failed rebuild, these copies may be all that is left of the data.
    const unresolved = this.#knex('repairs')
      .where({ state: 'running' })
      .orWhere(repair =>
        repair
          .where({ state: 'needs-person' })
          .whereNotIn('id', this.#resolvedRepairs),
      )
      .select('id');
    const expired = await this.#knex<BackupRow>(BACKUPS)
      .where('made_at', '<', before)
      .where(copy =>
        copy.whereNull('sha256').orWhereNotIn('repair_id', unresolved),
      )
      .pluck('id');
    await this.#delete(expired);
  }

  #complete(repairId: string) {
    return this.#knex<BackupRow>(BACKUPS)
      .where({ repair_id: repairId })
      .whereNotNull('sha256');
  }

  async #cipherFor(row: BackupRow): Promise<BackupCipher> {
    const { name, salt, key_id: keyId } = row;
    const fix =
      'Add the earlier backupKey to statefulApps.repair.previousBackupKeys.';
    if (keyId !== null) {
      const key = this.#keys.find(it => keyIdOf(it) === keyId);
      if (key !== undefined) return new BackupCipher(key, salt);
      const configured = this.#keys.map(keyIdOf).join(', ');
      throw new Error(
        `${name} was encrypted with key ${keyId}, but the configured keys are ${configured}. ${fix}`,
      );
    }
    // Without an ID, the right key is the one that authenticates the first chunk.
    for (const key of this.#keys) {
      const cipher = new BackupCipher(key, salt);
      if (await this.#readChunk(row, cipher, 0)) return cipher;
    }
    throw new Error(
      `No configured key decrypts ${name}: backupKey has changed, or the copy is damaged. ${fix}`,
    );
  }

  async *#open(
    copy: StoredCopy,
    cipher: BackupCipher,
  ): AsyncGenerator<Uint8Array> {
    const { name, chunks } = copy;
    for (let number = 0; number < (chunks ?? 0); number += 1) {
      const chunk = await this.#readChunk(copy, cipher, number);
      if (!chunk) {
        throw new Error(
          `Chunk ${number + 1} of ${chunks} of ${name} is not as it was saved: its database row is damaged or missing. backupKey is not the cause.`,
        );
      }
      yield chunk;
    }
  }

  /** @returns `undefined` if the chunk is missing or fails authentication. */
  async #readChunk(
    { id, repair_id: repairId, name, chunks }: StoredCopy,
    cipher: BackupCipher,
    number: number,
  ): Promise<Buffer | undefined> {
    const row = await this.#knex<ChunkRow>(CHUNKS)
      .where({ backup_id: id, number })
      .first();
    const isLast = number + 1 === chunks;
    try {
      return row && cipher.open(row.bytes, { repairId, name, number, isLast });
    } catch {
      return undefined;
    }
  }

  async #delete(ids: readonly string[], knex = this.#knex): Promise<void> {
    for (const id of ids) {
      await knex(CHUNKS).where({ backup_id: id }).delete();
      await knex(BACKUPS).where({ id }).delete();
    }
  }
}

/**
 * Keeps only the database's message: Knex prefixes it with the whole statement,
 * which includes a chunk of data.
 */
async function written(
  name: string,
  write: PromiseLike<unknown>,
): Promise<void> {
  try {
    await write;
  } catch (error) {
    const detail = toError(error).message.split(' - ').pop();
    throw new Error(`Cannot write ${name} to Backstage's database: ${detail}.`);
  }
}
