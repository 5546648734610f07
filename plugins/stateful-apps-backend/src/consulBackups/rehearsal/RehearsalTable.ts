import { ConflictError } from '@backstage/errors';
import { AppRef, Rehearsal } from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { createHash } from 'node:crypto';
import { appColumns } from '../../lib/database/queries';

interface Row extends AppRef {
  id: string;
  set_uid: string | null;
  backup_id: string;
  rehearsal: string;
  running_app: string | null;
  heartbeat_at: string;
  pod: string | null;
}

/** A rehearsal, with its app. */
export interface StoredRehearsal {
  ref: AppRef;
  /** Absent if the StatefulSet was gone, or an early release ran it. */
  setUid?: string;
  rehearsal: Rehearsal;
}

/** The errors for damage, as releases up to 0.11.0 stored them without a code. */
const DAMAGE = /^(The restored data differs|Backup \S+ is damaged)/;

/** The rehearsals of all backend replicas. */
export class RehearsalTable {
  constructor(private readonly knex: Knex) {}

  /** @throws ConflictError if the app already has a running rehearsal. */
  async insert(
    ref: AppRef,
    rehearsal: Rehearsal,
    pod: string,
    setUid?: string,
  ): Promise<void> {
    const app = appColumns(ref);
    await this.#rows()
      .insert({
        ...app,
        id: rehearsal.id,
        set_uid: setUid ?? null,
        backup_id: rehearsal.backupId,
        rehearsal: JSON.stringify(rehearsal),
        running_app: createHash('sha256')
          .update(JSON.stringify(app))
          .digest('hex'),
        heartbeat_at: rehearsal.startedAt,
        pod,
      })
      .onConflict('running_app')
      .ignore();
    if (!(await this.#rows().where({ id: rehearsal.id }).first('id'))) {
      throw new ConflictError(
        `A restore test of ${ref.name} is already running. Wait until it has finished.`,
      );
    }
  }

  /** Returns false if another replica has ended the rehearsal. */
  async heartbeat(id: string, at: string): Promise<boolean> {
    return (
      (await this.#running().where({ id }).update({ heartbeat_at: at })) > 0
    );
  }

  /** Does nothing if the rehearsal has already ended. */
  async update(rehearsal: Rehearsal): Promise<void> {
    await this.#running()
      .where({ id: rehearsal.id })
      .update({ rehearsal: JSON.stringify(rehearsal) });
  }

  /** Does nothing if the rehearsal has already ended. */
  async finish(rehearsal: Rehearsal): Promise<void> {
    await this.#running()
      .where({ id: rehearsal.id })
      .update({ rehearsal: JSON.stringify(rehearsal), running_app: null });
  }

  async markPodDeleted(id: string): Promise<void> {
    await this.#rows().where({ id }).update({ pod: null });
  }

  /** Oldest first. */
  async list(ref: AppRef): Promise<Rehearsal[]> {
    const rows = await this.#rows().where(appColumns(ref));
    return rows
      .map(parse)
      .sort((a, b) => a.startedAt.localeCompare(b.startedAt));
  }

  async running(): Promise<Array<Rehearsal & { heartbeatAt: string }>> {
    const rows = await this.#running();
    return rows.map(row => ({ ...parse(row), heartbeatAt: row.heartbeat_at }));
  }

  /** The ended rehearsals since that time whose result is not among the restore tests. */
  async unrecorded(since: string): Promise<StoredRehearsal[]> {
    const keys = ['cluster', 'namespace', 'name', 'id'];
    const rows = await this.#ended()
      .where('heartbeat_at', '>', since)
      .whereNotExists(
        this.knex('restore_tests as test')
          .whereNull('test.is_running')
          .whereRaw(
            keys
              .map(it => `test.${it} = backup_rehearsals.${it}`)
              .join(' and '),
          ),
      );
    return rows.map(row => ({
      ref: appColumns(row),
      setUid: row.set_uid ?? undefined,
      rehearsal: parse(row),
    }));
  }

  /** The pods of ended rehearsals that may still exist. */
  async leftovers(): Promise<Array<{ id: string; ref: AppRef; pod: string }>> {
    const rows = await this.#ended().whereNotNull('pod');
    return rows.map(row => ({
      id: row.id,
      ref: appColumns(row),
      pod: row.pod!,
    }));
  }

  /** Keeps the row of a rehearsal that runs or whose pod may still exist. */
  async delete(id: string): Promise<void> {
    await this.#ended().where({ id }).whereNull('pod').delete();
  }

  #rows() {
    return this.knex<Row>('backup_rehearsals');
  }

  #running() {
    return this.#rows().whereNotNull('running_app');
  }

  #ended() {
    return this.#rows().whereNull('running_app');
  }
}

function parse(row: Row): Rehearsal {
  const rehearsal: Rehearsal = JSON.parse(row.rehearsal);
  const { state, code, error = '' } = rehearsal;
  if (state !== 'failed' || code) return rehearsal;
  return { ...rehearsal, code: DAMAGE.test(error) ? 'Damaged' : 'NoResult' };
}
