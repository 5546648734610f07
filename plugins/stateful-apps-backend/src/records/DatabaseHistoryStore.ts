import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  IdentityChange,
  IdentityIncarnation,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { CommitGroup } from '../lib/database/CommitGroup';
import { chunkRows, KeyBatch, readTogether } from '../lib/database/queries';
import { AppHistory, HistoryStore, MAX_CHANGES } from './HistoryStore';

const SET_KEY = ['cluster', 'set_uid'] as const;

type SetKey = Record<(typeof SET_KEY)[number], string>;

interface ChangeRow extends SetKey {
  namespace: string;
  name: string;
  ordinal: number;
  to_pod_uid: string;
  at: string;
  from_incarnation: string;
  to_incarnation: string;
}

interface IdentityRow extends SetKey {
  ordinal: number;
  seen_at: string;
  incarnation: string;
}

interface RecordRow extends SetKey {
  seen_at: string;
  record: string;
}

interface Save {
  ref: AppRef;
  setUid: string;
  history: AppHistory;
  seenAt: string;
}

/**
 * Long, because an unchanged replica's `seen_at` is only updated when the
 * backend starts.
 */
const YEAR_MS = 365 * 24 * 3_600_000;

/** Stores history in the plugin's SQLite or PostgreSQL database. */
export class DatabaseHistoryStore implements HistoryStore {
  readonly #knex: Knex;
  readonly #writes: CommitGroup<Save, void>;
  readonly #rowsOf = readTogether((sets: readonly SetKey[]) =>
    readRows(this.#knex, sets),
  );

  /** @param knex - from `openDatabase`. */
  constructor(knex: Knex) {
    this.#knex = knex;
    this.#writes = new CommitGroup(knex, saveAll);
  }

  async load(cluster: string, setUid: string): Promise<AppHistory> {
    const { identities, changes, raft, members } = await this.#rowsOf({
      cluster,
      set_uid: setUid,
    });
    return {
      incarnations: Object.fromEntries(
        identities.map(row => [row.ordinal, parse(row.incarnation)]),
      ),
      changes: changes.map(changeOf).reverse(),
      ...(raft && { raft: JSON.parse(raft.record) }),
      ...(members && { memberRecord: JSON.parse(members.record) }),
    };
  }

  async save(
    ref: AppRef,
    setUid: string,
    history: AppHistory,
    seenAt: string,
  ): Promise<void> {
    await this.#writes.write({ ref, setUid, history, seenAt });
  }

  async list(cluster: string, setUid: string): Promise<IdentityChange[]> {
    const [rows] = await lastChanges(this.#knex, [
      { cluster, set_uid: setUid },
    ]);
    return rows.map(changeOf);
  }

  async prune(before: string): Promise<void> {
    await this.#knex('identity_changes').where('at', '<', before).delete();
    const yearBefore = new Date(Date.parse(before) - YEAR_MS).toISOString();
    for (const table of ['identities', 'raft_records', 'member_records']) {
      await this.#knex(table).where('seen_at', '<', yearBefore).delete();
    }
    const crowded = await this.#knex<ChangeRow>('identity_changes')
      .select('cluster', 'set_uid')
      .groupBy('cluster', 'set_uid')
      .havingRaw('count(*) > ?', [MAX_CHANGES]);
    for (const { cluster, set_uid } of crowded) {
      const oldestKept = await this.#knex<ChangeRow>('identity_changes')
        .where({ cluster, set_uid })
        .orderBy('at', 'desc')
        .offset(MAX_CHANGES - 1)
        .first('at');
      if (!oldestKept) continue;
      await this.#knex('identity_changes')
        .where({ cluster, set_uid })
        .andWhere('at', '<', oldestKept.at)
        .delete();
    }
  }
}

async function saveAll(
  tx: Knex.Transaction,
  saves: readonly Save[],
): Promise<void[]> {
  const identities: IdentityRow[] = [];
  const changes: ChangeRow[] = [];
  const rafts: RecordRow[] = [];
  const members: RecordRow[] = [];
  for (const { ref, setUid, history, seenAt } of saves) {
    const seen = { cluster: ref.cluster, set_uid: setUid, seen_at: seenAt };
    for (const [ordinal, incarnation] of Object.entries(history.incarnations)) {
      identities.push({
        ...seen,
        ordinal: Number(ordinal),
        incarnation: JSON.stringify(incarnation),
      });
    }
    for (const change of history.changes) {
      changes.push({
        ...ref,
        set_uid: setUid,
        ordinal: change.ordinal,
        to_pod_uid: change.to.podUid,
        at: change.at,
        from_incarnation: JSON.stringify(change.from),
        to_incarnation: JSON.stringify(change.to),
      });
    }
    if (history.raft) {
      rafts.push({ ...seen, record: JSON.stringify(history.raft) });
    }
    if (history.memberRecord) {
      members.push({ ...seen, record: JSON.stringify(history.memberRecord) });
    }
  }
  for (const rows of chunkRows(identities)) {
    await tx<IdentityRow>('identities')
      .insert(rows)
      .onConflict(['cluster', 'set_uid', 'ordinal'])
      .merge(['seen_at', 'incarnation']);
  }
  // Keep the time at which a change was first seen, but update its details.
  for (const rows of chunkRows(changes)) {
    await tx<ChangeRow>('identity_changes')
      .insert(rows)
      .onConflict(['cluster', 'set_uid', 'ordinal', 'to_pod_uid'])
      .merge(['from_incarnation', 'to_incarnation']);
  }
  const records = { raft_records: rafts, member_records: members };
  for (const [table, all] of Object.entries(records)) {
    for (const rows of chunkRows(all)) {
      await tx<RecordRow>(table)
        .insert(rows)
        .onConflict(SET_KEY)
        .merge(['seen_at', 'record']);
    }
  }
  return saves.map(() => undefined);
}

/**
 * The rows of each StatefulSet, unparsed, so that a damaged row only fails its
 * own StatefulSet.
 */
async function readRows(knex: Knex, sets: readonly SetKey[]) {
  const batch = new KeyBatch(knex, SET_KEY, sets);
  const identities = batch.split<IdentityRow>(await batch.from('identities'));
  const changes = await lastChanges(knex, sets);
  const rafts = batch.split<RecordRow>(await batch.from('raft_records'));
  const members = batch.split<RecordRow>(await batch.from('member_records'));
  return sets.map((_set, at) => ({
    identities: identities[at],
    changes: changes[at],
    raft: rafts[at].at(0),
    members: members[at].at(0),
  }));
}

/** At most `MAX_CHANGES` per StatefulSet, newest first. */
async function lastChanges(
  knex: Knex,
  sets: readonly SetKey[],
): Promise<ChangeRow[][]> {
  const batch = new KeyBatch(knex, SET_KEY, sets);
  const age = knex.raw(
    'row_number() over (partition by ??, ?? order by ?? desc, ?? desc) as age',
    [...SET_KEY, 'at', 'ordinal'],
  );
  const ranked = batch.from('identity_changes').select('*', age).as('ranked');
  return batch.split<ChangeRow>(
    await knex.from(ranked).where('age', '<=', MAX_CHANGES).orderBy('age'),
  );
}

function changeOf(row: ChangeRow): IdentityChange {
  return {
    ordinal: row.ordinal,
    at: row.at,
    from: parse(row.from_incarnation),
    to: parse(row.to_incarnation),
  };
}

function parse(text: string): IdentityIncarnation {
  return JSON.parse(text);
}
