import { AppRef, BackupManifest } from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { Clock, isoTime } from '../../lib/clock';
import { appColumns } from '../../lib/database/queries';

/**
 * Only `verified` backups are listed. `saving` and `deleting` record the
 * intent, so that the files of an interrupted operation can be removed later.
 */
export type BackupState =
  'saving' | 'verified' | 'missing' | 'damaged' | 'deleting';

export interface IndexEntry {
  id: string;
  app: AppRef;
  state: BackupState;
  /** When it entered that state. */
  since: string;
  /** Whether a scan found it in the store. Another installation may have saved it. */
  isFound: boolean;
}

interface Row extends AppRef {
  id: string;
  created_at: string;
  state: BackupState;
  state_since: string;
  manifest: string | null;
  is_found: boolean;
}

/** The states of a backup that was saved completely. */
const SAVED: BackupState[] = ['verified', 'missing', 'damaged'];

/** The backups in the database. Its digests, not the store's, decide whether a file is intact. */
export class BackupIndex {
  readonly #knex: Knex;
  readonly #clock: Clock;

  constructor(knex: Knex, clock: Clock) {
    this.#knex = knex;
    this.#clock = clock;
  }

  async begin(
    backup: Pick<BackupManifest, 'id' | 'app' | 'createdAt'>,
  ): Promise<void> {
    await this.#table().insert(this.#row(backup, 'saving'));
  }

  /** Lists a backup, unless its row is already past `saving`. One that was begun here never counts as found. */
  async add(manifest: BackupManifest, { isFound = false } = {}): Promise<void> {
    await this.#table()
      .insert({
        ...this.#row(manifest, 'verified'),
        manifest: JSON.stringify(manifest),
        is_found: isFound,
      })
      .onConflict('id')
      .merge(['created_at', 'state', 'state_since', 'manifest'])
      .where('backups.state', 'saving');
  }

  /** Makes a found backup this installation's own. */
  async adopt(id: string): Promise<void> {
    await this.#table().where({ id }).update({ is_found: false });
  }

  async move(id: string, from: BackupState[], to: BackupState): Promise<void> {
    await this.#table()
      .where({ id })
      .whereIn('state', from)
      .update({ state: to, state_since: isoTime(this.#clock) });
  }

  /** With `state`, removes the row only if it is still in that state. */
  async remove(id: string, state?: BackupState): Promise<void> {
    await this.#table()
      .where(state ? { id, state } : { id })
      .delete();
  }

  /** Newest first. */
  list(app: AppRef, state: BackupState): Promise<BackupManifest[]> {
    return newestFirst(this.#table().where({ ...appColumns(app), state }));
  }

  /** The verified backups that this installation saved or adopted, newest first. */
  listOwn(app: AppRef): Promise<BackupManifest[]> {
    const own = { state: 'verified', is_found: false } as const;
    return newestFirst(this.#table().where({ ...appColumns(app), ...own }));
  }

  /** The verified backups with this namespace and name in any of `clusters`, newest first. */
  listAcross(
    clusters: string[],
    { namespace, name }: AppRef,
  ): Promise<BackupManifest[]> {
    return newestFirst(
      this.#table()
        .whereIn('cluster', clusters)
        .where({ namespace, name, state: 'verified' }),
    );
  }

  /** The verified backups of all apps, newest first. */
  listAll(): Promise<BackupManifest[]> {
    return newestFirst(this.#table().where({ state: 'verified' }));
  }

  async clusters(): Promise<string[]> {
    return (await this.#table().distinct('cluster')).map(row => row.cluster);
  }

  async find(id: string): Promise<BackupManifest | undefined> {
    const row = await this.#table()
      .where({ id })
      .whereIn('state', SAVED)
      .first('manifest');
    return row && JSON.parse(row.manifest!);
  }

  /** The backups of all apps, in every state. */
  async entries(): Promise<IndexEntry[]> {
    const rows = await this.#table().select(
      'id',
      'cluster',
      'namespace',
      'name',
      'state',
      'state_since',
      'is_found',
    );
    return rows.map(row => ({
      id: row.id,
      app: appColumns(row),
      state: row.state,
      since: row.state_since,
      isFound: Boolean(row.is_found),
    }));
  }

  #row(
    backup: Pick<BackupManifest, 'id' | 'app' | 'createdAt'>,
    state: BackupState,
  ): Omit<Row, 'manifest' | 'is_found'> {
    return {
      id: backup.id,
      ...appColumns(backup.app),
      created_at: backup.createdAt,
      state,
      state_since: isoTime(this.#clock),
    };
  }

  #table() {
    return this.#knex<Row>('backups');
  }
}

async function newestFirst(
  query: Knex.QueryBuilder,
): Promise<BackupManifest[]> {
  const rows: Array<{ manifest: string }> = await query
    .orderBy('created_at', 'desc')
    .orderBy('id', 'desc')
    .select('manifest');
  return rows.map(row => JSON.parse(row.manifest));
}
