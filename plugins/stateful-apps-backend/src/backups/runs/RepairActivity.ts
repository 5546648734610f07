import {
  ANNOTATION_BACKUP_SCHEDULE,
  AppRef,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  parseBackupSchedule,
  SERVICE_PREFIX,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { appColumns } from '../../lib/database/queries';
import { AppRecord } from '../../status/AppStore';
import { SetKey } from './BackupStates';

/** A repair, without its plan and steps. */
export interface RepairSummary extends SetKey {
  id: string;
  request: RepairRequest;
  approvedAt: string;
  endedAt?: string;
}

/** Reads from the repair journal what backups depend on. */
export class RepairActivity {
  constructor(private readonly knex: Knex) {}

  running(): Promise<RepairSummary[]> {
    return read(this.knex('repairs').where({ state: 'running' }));
  }

  /** Users' repairs that completed after a timestamp, newest first. */
  doneByUsersSince(since: string): Promise<RepairSummary[]> {
    return read(
      this.#done()
        .where('ended_at', '>', since)
        .whereNot('approved_by', 'like', `${SERVICE_PREFIX}%`),
    );
  }

  /** The latest completed rebuild or full restore under the app's name, also under its cluster's former names. */
  async lastRestore(
    { cluster, namespace, name }: AppRef,
    formerClusters: string[],
  ): Promise<RepairSummary | undefined> {
    const done = await read(
      this.#done()
        .where({ namespace, name })
        .whereIn('cluster', [...new Set([cluster, ...formerClusters])]),
    );
    return done.find(
      ({ request }) =>
        request.repair === 'quorum' ||
        (request.repair === 'restore' &&
          request.keys === undefined &&
          request.prefix === undefined),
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
        request.repair === 'set-schedule' ? request.schedule : [],
      )[0],
    );
  }

  #done(): Knex.QueryBuilder {
    return this.knex('repairs')
      .where({ state: 'done' })
      .orderBy('ended_at', 'desc');
  }
}

/** Whether the cluster can be empty or half restored during the repair. */
export function replacesData({ request }: RepairSummary): boolean {
  return ['quorum', 'restore', 'form-cluster'].includes(request.repair);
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
    approvedAt: row.approved_at,
    endedAt: row.ended_at ?? undefined,
  }));
}
