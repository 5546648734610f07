import {
  AppRef,
  BackupRun,
  BackupTrigger,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';
import { appColumns } from '../../lib/database/queries';
import { BackupStates, SetKey } from './BackupStates';

const TABLE = 'backup_runs';
const MAX_LISTED = 50;
/** One run a minute for 7 days. */
const MAX_CHARTED = 10_080;

/** A run, with what only the backend needs. */
export interface StoredRun extends BackupRun {
  ref: AppRef;
  setUid: string;
  /** What the run is for, such as a due time. Retries share it. */
  occasion: string;
  attempt: number;
  createdBy?: string;
  beats: number;
}

interface Row extends AppRef {
  id: string;
  set_uid: string;
  trigger: BackupTrigger;
  occasion: string;
  attempt: number;
  created_by: string | null;
  state: BackupRun['state'];
  started_at: string;
  finished_at: string | null;
  beats: number;
  backup_id: string | null;
  bytes: number | string | null;
  error: string | null;
}

/** The attempts to take a backup, shared by all backend replicas. */
export class BackupRuns {
  constructor(private readonly knex: Knex) {}

  /** Records a run as started. Returns `undefined` if another replica has claimed this attempt. */
  async claim(
    run: Omit<StoredRun, 'id' | 'state' | 'beats'>,
  ): Promise<StoredRun | undefined> {
    const id = randomUUID();
    await this.knex(TABLE)
      .insert({
        id,
        ...appColumns(run.ref),
        set_uid: run.setUid,
        trigger: run.trigger,
        occasion: run.occasion,
        attempt: run.attempt,
        created_by: run.createdBy ?? null,
        state: 'running',
        started_at: run.startedAt,
      })
      .onConflict(['cluster', 'set_uid', 'occasion', 'attempt'])
      .ignore();
    return this.find({ cluster: run.ref.cluster, setUid: run.setUid }, id);
  }

  async beat(id: string): Promise<void> {
    await this.knex(TABLE).where({ id }).increment('beats');
  }

  /** With `beats`, only if the run has shown no sign of life since. Returns whether it changed the run. */
  async finish(
    id: string,
    end: Pick<BackupRun, 'finishedAt' | 'backupId' | 'bytes' | 'error'>,
    beats?: number,
  ): Promise<boolean> {
    const changed = await this.knex(TABLE)
      .where({ id, ...(beats !== undefined && { beats, state: 'running' }) })
      .update({
        state: end.error === undefined ? 'succeeded' : 'failed',
        finished_at: end.finishedAt,
        backup_id: end.backupId ?? null,
        bytes: end.bytes ?? null,
        error: end.error ?? null,
      });
    return changed > 0;
  }

  async find(set: SetKey, id: string): Promise<StoredRun | undefined> {
    const row = await this.#of(set).where({ id }).first();
    return row && toRun(row);
  }

  /** The newest runs, newest first. */
  async list(set: SetKey): Promise<StoredRun[]> {
    const rows = await this.#of(set)
      .orderBy([
        { column: 'started_at', order: 'desc' },
        { column: 'attempt', order: 'desc' },
      ])
      .limit(MAX_LISTED);
    return rows.map(toRun);
  }

  /** The newest scheduled runs that had something to save, newest first. */
  async scheduled(set: SetKey, states: BackupStates): Promise<BackupRun[]> {
    const rows = await this.#of(set)
      .where({ trigger: 'schedule' })
      .where(it =>
        it.whereNot({ state: 'succeeded' }).orWhereNotNull('backup_id'),
      )
      .orderBy('started_at', 'desc')
      .limit(MAX_LISTED);
    const { open_set_run_id: openId } = await states.get(set);
    // A snapshot's run ends when it has created its set, which can still fail.
    return rows
      .map(toRun)
      .map(toRunView)
      .map(run =>
        run.id === openId && run.state === 'succeeded'
          ? { ...run, state: 'running', finishedAt: undefined }
          : run,
      );
  }

  /** The finished runs that started at or after `from`, newest first. */
  async finishedSince(set: SetKey, from: string): Promise<BackupRun[]> {
    const rows = await this.#of(set)
      .where('started_at', '>=', from)
      .whereNot({ state: 'running' })
      .orderBy('started_at', 'desc')
      .limit(MAX_CHARTED);
    return rows.map(toRun);
  }

  async lastAttempt(
    set: SetKey,
    occasion: string,
  ): Promise<StoredRun | undefined> {
    const row = await this.#of(set)
      .where({ occasion })
      .orderBy('attempt', 'desc')
      .first();
    return row && toRun(row);
  }

  /** Of all apps. */
  async running(): Promise<StoredRun[]> {
    const rows = await this.knex<Row>(TABLE).where({ state: 'running' });
    return rows.map(toRun);
  }

  async prune(before: string): Promise<void> {
    await this.knex(TABLE).where('finished_at', '<', before).delete();
  }

  #of({ cluster, setUid }: SetKey) {
    return this.knex<Row>(TABLE).where({ cluster, set_uid: setUid });
  }
}

function toRun(row: Row): StoredRun {
  return {
    id: row.id,
    ref: appColumns(row),
    setUid: row.set_uid,
    trigger: row.trigger,
    occasion: row.occasion,
    attempt: row.attempt,
    createdBy: row.created_by ?? undefined,
    state: row.state,
    startedAt: row.started_at,
    finishedAt: row.finished_at ?? undefined,
    beats: row.beats,
    backupId: row.backup_id ?? undefined,
    bytes: row.bytes === null ? undefined : Number(row.bytes),
    error: row.error ?? undefined,
  };
}

/** The run as the API returns it. */
export function toRunView(run: StoredRun): BackupRun {
  const { id, trigger, state, startedAt, finishedAt } = run;
  const { backupId, bytes, error } = run;
  return { id, trigger, state, startedAt, finishedAt, backupId, bytes, error };
}
