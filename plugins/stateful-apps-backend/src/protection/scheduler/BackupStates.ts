import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { Clock, isoTime } from '../../lib/clock';
import { AppRecord } from '../../status/AppStore';

const TABLE = 'backup_states';

/** One StatefulSet. A recreated StatefulSet starts with a new state. */
export interface SetKey {
  cluster: string;
  setUid: string;
}

export function setKeyOf({ view, statefulSet }: AppRecord): SetKey {
  return { cluster: view.ref.cluster, setUid: appUidOf(statefulSet) };
}

/** What all backend replicas share about the backups of one StatefulSet. */
export interface BackupState {
  /** The schedule that `backup_due_at` was computed from. */
  backup_schedule: string | null;
  /** Advances only after a success, so a time long past means overdue. */
  backup_due_at: string | null;
  last_run_id: string | null;
  last_error: string | null;
  /** When the last scheduled VolumeSnapshot set was started. It names the set. */
  set_started_at: string | null;
  /** The run of that set, until the set is ready or its unready snapshots are gone. */
  open_set_run_id: string | null;
}

const EMPTY: BackupState = {
  backup_schedule: null,
  backup_due_at: null,
  last_run_id: null,
  last_error: null,
  set_started_at: null,
  open_set_run_id: null,
};

type Row = BackupState & { cluster: string; set_uid: string };

export class BackupStates {
  constructor(
    private readonly knex: Knex,
    private readonly clock: Clock,
  ) {}

  /** Reads every state with one query. */
  async all(): Promise<(set: SetKey) => BackupState> {
    const rows = await this.knex<Row>(TABLE);
    const states = new Map(rows.map(it => [`${it.cluster} ${it.set_uid}`, it]));
    return ({ cluster, setUid }) => states.get(`${cluster} ${setUid}`) ?? EMPTY;
  }

  async get({ cluster, setUid }: SetKey): Promise<BackupState> {
    const query = this.knex<Row>(TABLE).where({ cluster, set_uid: setUid });
    return (await query.first()) ?? EMPTY;
  }

  /** Applies `change` if the state still matches `expected`. Returns whether it did. */
  async update(
    { cluster, setUid }: SetKey,
    change: Partial<BackupState>,
    expected: Partial<BackupState> = {},
  ): Promise<boolean> {
    const key = { cluster, set_uid: setUid };
    const updated = { updated_at: isoTime(this.clock) };
    await this.knex(TABLE)
      .insert({ ...key, ...updated })
      .onConflict(['cluster', 'set_uid'])
      .ignore();
    const changed = await this.knex(TABLE)
      .where({ ...key, ...expected })
      .update({ ...change, ...updated });
    return changed > 0;
  }

  /** Drops the states of deleted StatefulSets. The scheduler recreates any that is still needed. */
  async prune(before: string): Promise<void> {
    await this.knex(TABLE).where('updated_at', '<', before).delete();
  }
}
