import {
  ANNOTATION_BACKUP_SCHEDULE,
  AppRef,
  RepairPlan,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  isQuorumRepair,
  isRestore,
  operationOf,
  parseBackupSchedule,
  SERVICE_PREFIX,
} from '@stateful-apps/backstage-plugin-common/internal';
import { joinStep } from '@stateful-apps/engine/operations';
import { Knex } from 'knex';
import { appColumns } from '../../lib/database/queries';
import { AppRecord } from '../../status/AppStore';
import { SetKey } from './BackupStates';

/** A repair, without its plan and steps. */
export interface RepairSummary extends SetKey {
  id: string;
  request: RepairRequest;
  /** For a restore: its backup, as planned. */
  backup?: RepairPlan['backup'];
  approvedAt: string;
  endedAt?: string;
  /** Since when a running quorum repair has had all data back. */
  dataBackAt?: string;
}

/** Reads from the repair journal what backups depend on. */
export class RepairActivity {
  constructor(private readonly knex: Knex) {}

  running(): Promise<RepairSummary[]> {
    return this.#withProgress(this.#running());
  }

  /** Users' repairs that completed after a timestamp, newest first. */
  doneByUsersSince(since: string): Promise<RepairSummary[]> {
    return read(
      this.#done()
        .where('ended_at', '>', since)
        .whereNot('approved_by', 'like', `${SERVICE_PREFIX}%`),
    );
  }

  /** The latest quorum repair that has its data back, or completed full restore, under the app's name, also under its cluster's former names. */
  async lastRestore(
    { cluster, namespace, name }: AppRef,
    formerClusters: string[],
  ): Promise<RepairSummary | undefined> {
    const ofApp = (query: Knex.QueryBuilder) =>
      query
        .where({ namespace, name })
        .whereIn('cluster', [...new Set([cluster, ...formerClusters])]);
    const running = await this.#withProgress(ofApp(this.#running()));
    const done = await read(ofApp(this.#done()));
    return (
      running.find(it => it.dataBackAt) ??
      done.find(
        ({ request }) =>
          isQuorumRepair(request) ||
          (isRestore(request) &&
            request.keys === undefined &&
            request.prefix === undefined),
      )
    );
  }

  /** Whether the app's schedule is off, and the last run that set it turned it off. */
  async hasTurnedOffSchedule({
    view,
    statefulSet,
  }: AppRecord): Promise<boolean> {
    const isOff = (text = '') => parseBackupSchedule(text).type === 'off';
    if (!isOff(statefulSet.annotations[ANNOTATION_BACKUP_SCHEDULE]))
      return false;
    const done = await read(this.#done().where(appColumns(view.ref)));
    return isOff(
      done.flatMap(({ request }) =>
        'schedule' in request ? request.schedule : [],
      )[0],
    );
  }

  async #withProgress(query: Knex.QueryBuilder): Promise<RepairSummary[]> {
    const repairs = await read(query);
    for (const repair of repairs)
      if (isQuorumRepair(repair.request))
        repair.dataBackAt = await this.#dataBackAt(repair.id);
    return repairs;
  }

  async #dataBackAt(id: string): Promise<string | undefined> {
    const run = await this.knex('repairs').where({ id }).first('plan');
    const step = await this.knex('repair_steps')
      .where({ repair_id: id, step: joinStep(JSON.parse(run.plan)) - 1 })
      .whereIn('outcome', ['done', 'unfinished'])
      .first('ended_at');
    return step?.ended_at;
  }

  #running(): Knex.QueryBuilder {
    return this.knex('repairs').where({ state: 'running' });
  }

  #done(): Knex.QueryBuilder {
    return this.knex('repairs')
      .where({ state: 'done' })
      .orderBy('ended_at', 'desc');
  }
}

/** Whether the cluster can be empty or half restored at this point of the repair. */
export function replacesData(repair: RepairSummary): boolean {
  return operationOf(repair.request).data === 'replaced' && !repair.dataBackAt;
}

export function isOfSet(repair: SetKey, set: SetKey): boolean {
  return repair.cluster === set.cluster && repair.setUid === set.setUid;
}

async function read(query: Knex.QueryBuilder): Promise<RepairSummary[]> {
  const rows: Array<{
    id: string;
    cluster: string;
    set_uid: string;
    request: string;
    plan: string;
    approved_at: string;
    ended_at: string | null;
  }> = await query.select(
    'id',
    'cluster',
    'set_uid',
    'request',
    'plan',
    'approved_at',
    'ended_at',
  );
  return rows.map(row => ({
    id: row.id,
    cluster: row.cluster,
    setUid: row.set_uid,
    // A finished rebuild restores the data like any other.
    request:
      (row.request.includes('"finish"') &&
        JSON.parse(row.plan).finishes?.request) ||
      JSON.parse(row.request),
    backup: row.request.includes('"backup"')
      ? JSON.parse(row.plan).backup
      : undefined,
    approvedAt: row.approved_at,
    endedAt: row.ended_at ?? undefined,
  }));
}
