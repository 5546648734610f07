import { Knex } from 'knex';
import { Clock, isoTime } from '../../lib/clock';
import { LocalBackupStore } from '../stores/readBackupStore';

const TABLE = 'backup_directories';

/** A directory that no replica has reported for this long is no longer in use. */
const IN_USE_MS = 5 * 60_000;

/**
 * Detects backend replicas that do not share their backup directory. Each
 * replica regularly reports the ID that it reads from its directory. Two IDs
 * that are reported at the same time are two directories.
 */
export class SharedDirectoryCheck {
  readonly #store: LocalBackupStore;
  readonly #knex: Knex;
  readonly #clock: Clock;
  #own?: { id: string; since: string };

  constructor(store: LocalBackupStore, knex: Knex, clock: Clock) {
    this.#store = store;
    this.#knex = knex;
    this.#clock = clock;
  }

  async report(): Promise<void> {
    const id = await this.#store.directoryId();
    if (!id) return;
    const now = isoTime(this.#clock);
    if (this.#own?.id !== id) this.#own = { id, since: now };
    await this.#knex(TABLE)
      .insert({ id, seen_at: now })
      .onConflict('id')
      .merge();
    await this.#knex(TABLE).where('seen_at', '<', this.#cutoff()).delete();
  }

  async warning(): Promise<string | undefined> {
    if (!this.#own) return undefined;
    // A report from before this replica started can be its predecessor's.
    const other = await this.#knex(TABLE)
      .whereNot('id', this.#own.id)
      .where('seen_at', '>', this.#own.since)
      .where('seen_at', '>=', this.#cutoff())
      .first('id');
    return (
      other &&
      `The backend replicas do not share the backup directory ${this.#store.location}, so each can read only its own backups. Mount one shared volume there in all replicas, or use S3.`
    );
  }

  #cutoff(): string {
    return new Date(this.#clock.now() - IN_USE_MS).toISOString();
  }
}
