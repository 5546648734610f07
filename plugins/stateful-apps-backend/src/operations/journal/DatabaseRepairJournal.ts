import {
  AppRef,
  RepairRun,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  isForwardOnly,
  OPERATIONS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { appColumns } from '../../lib/database/queries';
import { OpenRepair, RepairHold, RepairJournal, RunEnd } from './RepairJournal';
import { RepairRow, StepRow, toRow, toRun, toStepRow } from './rows';
import { withRepairLock } from './withRepairLock';

const REPAIRS = 'repairs';
const STEPS = 'repair_steps';

const MAX_LISTED = 20;

/** Stores the journal in Backstage's database (SQLite or PostgreSQL). */
export class DatabaseRepairJournal implements RepairJournal {
  readonly #knex: Knex;

  /** @param knex - from `openDatabase`. */
  constructor(knex: Knex) {
    this.#knex = knex;
  }

  async add(run: RepairRun): Promise<RepairRun> {
    const [added] = await this.#knex<RepairRow>(REPAIRS)
      .insert(toRow(run))
      // Either the ID, or the index that allows one running repair per
      // StatefulSet.
      .onConflict()
      .ignore()
      .returning('id');
    if (added) return run;
    const found = await this.#runs(
      this.#knex<RepairRow>(REPAIRS).where({ id: run.id }).orWhere({
        cluster: run.ref.cluster,
        set_uid: run.setUid,
        state: 'running',
      }),
    );
    const other = found.find(({ id }) => id === run.id) ?? found[0];
    // The conflicting repair may have just ended.
    return other ?? this.add(run);
  }

  async find(ref: AppRef, id: string): Promise<RepairRun | undefined> {
    const [run] = await this.#runs(
      this.#knex<RepairRow>(REPAIRS).where({ ...appColumns(ref), id }),
    );
    return run;
  }

  list(
    ref: AppRef,
    page?: { limit: number; before?: RepairRun },
  ): Promise<RepairRun[]> {
    const { limit = MAX_LISTED, before } = page ?? {};
    const query = this.#knex<RepairRow>(REPAIRS)
      .where(appColumns(ref))
      .orderBy('approved_at', 'desc')
      .orderBy('id', 'desc')
      .limit(limit);
    if (before)
      query.whereRaw('(approved_at, id) < (?, ?)', [
        before.approvedAt,
        before.id,
      ]);
    return this.#runs(query);
  }

  /** The runs that can affect a status, newest first. Frequent snapshots must not push a stopped run out. */
  listChanges(ref: AppRef): Promise<RepairRun[]> {
    return this.#runs(
      this.#knex<RepairRow>(REPAIRS)
        .where(appColumns(ref))
        .whereNot(quiet =>
          quiet.where({ state: 'done' }).where(kind => {
            for (const [name, { isQuiet }] of Object.entries(OPERATIONS)) {
              if (isQuiet) kind.orWhere('request', 'like', `%"${name}"%`);
            }
          }),
        )
        .orderBy('approved_at', 'desc')
        .limit(100),
    );
  }

  /** The node IDs of the servers that repairs have permanently excluded. */
  async leftOut(): Promise<Array<{ ref: AppRef; nodeIds: string[] }>> {
    const runs = await this.#excluding();
    return runs.map(({ ref, plan }) => ({ ref, nodeIds: plan.leftOut ?? [] }));
  }

  async cancel(id: string, isByTask = false): Promise<void> {
    await this.#knex<RepairRow>(REPAIRS)
      .where({ id, state: 'running', is_cancelled: false })
      .update({ is_cancelled: true, is_task_cancelled: isByTask });
  }

  async open(): Promise<OpenRepair[]> {
    const rows = await this.#knex<RepairRow>(REPAIRS)
      .where({ state: 'running' })
      .select('id', 'cluster', 'namespace', 'name', 'holder', 'fence', 'beats');
    return rows.map(({ id, holder, fence, beats, ...ref }) => ({
      id,
      ref: appColumns(ref),
      ...(holder && { holder }),
      fence,
      beats,
    }));
  }

  async take(
    { id, fence, beats }: OpenRepair,
    holder: string,
  ): Promise<RepairHold | undefined> {
    const row = await this.#knex<RepairRow>(REPAIRS).where({ id }).first();
    if (!row) return undefined;
    const { cluster, set_uid } = row;
    // Pods remember the fencing tokens of earlier repairs.
    const highest = await this.#knex<RepairRow>(REPAIRS)
      .where({ cluster, set_uid })
      .max({ fence: 'fence' })
      .first();
    const next = (highest?.fence ?? 0) + 1;
    const taken = await this.#knex<RepairRow>(REPAIRS)
      .where({ id, state: 'running', fence, beats })
      .update({ holder, fence: next, beats: 0 });
    return taken > 0 ? { id, holder, fence: next } : undefined;
  }

  async raise(hold: RepairHold, fence: number): Promise<RepairHold> {
    await this.#write(hold, { fence });
    return { ...hold, fence };
  }

  beat(hold: RepairHold): Promise<void> {
    return this.#write(hold, {});
  }

  release(hold: RepairHold): Promise<void> {
    return this.#write(hold, { holder: null });
  }

  writeStep(hold: RepairHold, step: number, run: RepairStepRun): Promise<void> {
    return this.#write(hold, {}, async tx => {
      await tx<StepRow>(STEPS)
        .insert(toStepRow(hold.id, step, run))
        .onConflict(['repair_id', 'step'])
        .merge();
    });
  }

  writeWhy(hold: RepairHold, why: string | undefined): Promise<void> {
    return this.#write(hold, { why: why ?? null });
  }

  end(
    hold: RepairHold,
    { state, why, losses, endedAt }: RunEnd,
  ): Promise<void> {
    return this.#write(hold, {
      state,
      why,
      end_codes: JSON.stringify(losses ?? []),
      ended_at: endedAt,
      holder: null,
    });
  }

  async prune(before: string): Promise<void> {
    const excluding = await this.#excluding();
    const old = this.#knex<RepairRow>(REPAIRS)
      .where('approved_at', '<', before)
      .whereNot({ state: 'running' })
      // These rows are the only record of which servers must never rejoin.
      .whereNotIn(
        'id',
        excluding.map(({ id }) => id),
      )
      // Saved files are looked up through their repair.
      .whereNotIn('id', this.#knex('repair_backups').select('repair_id'));
    await this.#knex(STEPS)
      .whereIn('repair_id', old.clone().select('id'))
      .delete();
    await old.delete();
  }

  /** Ended repairs that permanently excluded servers. */
  async #excluding(): Promise<RepairRun[]> {
    const request = JSON.stringify({ repair: 'quorum' });
    const runs = await this.#runs(
      this.#knex<RepairRow>(REPAIRS)
        .where({ request })
        .whereNot({ state: 'running' }),
    );
    return runs.filter(isForwardOnly);
  }

  #write(
    hold: RepairHold,
    change: Partial<RepairRow>,
    also?: (tx: Knex.Transaction) => Promise<void>,
  ): Promise<void> {
    return withRepairLock(this.#knex, hold, change, also);
  }

  async #runs(query: Knex.QueryBuilder<RepairRow>): Promise<RepairRun[]> {
    const rows: RepairRow[] = await query;
    const steps = await this.#knex<StepRow>(STEPS).whereIn(
      'repair_id',
      rows.map(({ id }) => id),
    );
    return rows.map(row =>
      toRun(
        row,
        steps.filter(({ repair_id }) => repair_id === row.id),
      ),
    );
  }
}
