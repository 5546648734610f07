import {
  AppRef,
  TimelineChange,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { CommitGroup } from '../lib/database/CommitGroup';
import {
  appColumns,
  chunkRows,
  KeyBatch,
  readTogether,
} from '../lib/database/queries';
import {
  KnownTimeline,
  MAX_ENTRIES,
  TimelineDelta,
  TimelinePage,
  TimelinePosition,
  TimelineStore,
} from './TimelineStore';

interface EntryRow extends AppRef {
  id: number;
  at: string;
  entry: string;
}

interface MarksRow extends AppRef {
  seen_at: string;
  marks: string;
}

const ENTRIES = 'timeline_entries';
const MARKS = 'timeline_marks';
const APP_KEY = ['cluster', 'namespace', 'name'] as const;

/**
 * Long, because an unchanged app's `seen_at` is only updated when the backend
 * starts.
 */
const YEAR_MS = 365 * 24 * 3_600_000;

/** Stores timelines in the plugin's SQLite or PostgreSQL database. */
export class DatabaseTimelineStore implements TimelineStore {
  readonly #knex: Knex;
  readonly #writes: CommitGroup;
  readonly #knownOf = readTogether((refs: readonly AppRef[]) =>
    readKnown(this.#knex, refs),
  );

  /** @param knex - from `openDatabase`. */
  constructor(knex: Knex) {
    this.#knex = knex;
    this.#writes = new CommitGroup(knex);
  }

  async load(ref: AppRef): Promise<KnownTimeline> {
    const { marks = '[]', last = 0 } = await this.#knownOf(ref);
    return { marks: new Map(JSON.parse(marks)), last };
  }

  async keep(
    ref: AppRef,
    { marks: seen, changes, seenAt }: TimelineDelta,
  ): Promise<{ news: TimelineChange[]; last: number }> {
    const key = appColumns(ref);
    return this.#writes.run(async tx => {
      // The upsert locks the row, so other backend replicas wait and then skip
      // these changes.
      await tx<MarksRow>(MARKS)
        .insert({ ...key, seen_at: seenAt, marks: '[]' })
        .onConflict(APP_KEY)
        .merge(['seen_at']);
      const row = await tx<MarksRow>(MARKS).where(key).first('marks');
      const marks = new Map<string, string>(JSON.parse(row?.marks ?? '[]'));
      const news = changes.filter(
        ({ mark, value }) => marks.get(mark) !== value,
      );
      for (const [mark, value] of seen) {
        if (value === undefined) marks.delete(mark);
        else marks.set(mark, value);
      }
      await tx<MarksRow>(MARKS)
        .where(key)
        .update({ marks: JSON.stringify([...marks]) });
      await insert(
        tx,
        ref,
        news.map(({ entry }) => entry),
      );
      return { news, last: await lastOf(tx, ref) };
    });
  }

  async add(ref: AppRef, entry: TimelineEntry): Promise<number> {
    return this.#writes.run(async tx => {
      await insert(tx, ref, [entry]);
      return lastOf(tx, ref);
    });
  }

  async list(
    ref: AppRef,
    { limit, before }: { limit: number; before?: TimelinePosition },
  ): Promise<TimelinePage> {
    const query = this.#knex<EntryRow>(ENTRIES).where(appColumns(ref));
    if (before) {
      const { at, id } = before;
      query.andWhere(older =>
        older
          .where('at', '<', at)
          .orWhere(same => same.where('at', at).andWhere('id', '<', id)),
      );
    }
    const rows = await query
      .orderBy([
        { column: 'at', order: 'desc' },
        { column: 'id', order: 'desc' },
      ])
      .limit(limit + 1);
    const page = rows.slice(0, limit);
    const { at, id } = page[page.length - 1] ?? {};
    return {
      items: page.map(({ entry }) => JSON.parse(entry)),
      ...(rows.length > limit && { next: { at, id } }),
    };
  }

  async prune(before: string): Promise<void> {
    await this.#knex(ENTRIES).where('at', '<', before).delete();
    const yearBefore = new Date(Date.parse(before) - YEAR_MS).toISOString();
    await this.#knex(MARKS).where('seen_at', '<', yearBefore).delete();
  }
}

/** Each app's unparsed marks and the ID of its last entry. */
async function readKnown(knex: Knex, refs: readonly AppRef[]) {
  const batch = new KeyBatch(knex, APP_KEY, refs);
  const marks = batch.split<MarksRow>(await batch.from(MARKS));
  const lasts = batch.split<AppRef & { last: number }>(
    await batch
      .from(ENTRIES)
      .groupBy(...APP_KEY)
      .max({ last: 'id' })
      .select(...APP_KEY),
  );
  return refs.map((_ref, at) => ({
    marks: marks[at].at(0)?.marks,
    last: lasts[at].at(0)?.last,
  }));
}

async function lastOf(knex: Knex, ref: AppRef): Promise<number> {
  const row = await knex<EntryRow>(ENTRIES)
    .where(appColumns(ref))
    .max({ last: 'id' })
    .first();
  return row?.last ?? 0;
}

/** Inserts entries and trims the app's timeline to `MAX_ENTRIES`. */
async function insert(
  tx: Knex.Transaction,
  ref: AppRef,
  entries: readonly TimelineEntry[],
): Promise<void> {
  if (entries.length === 0) return;
  const key = appColumns(ref);
  const rows = entries.map(entry => ({
    ...key,
    at: entry.at,
    entry: JSON.stringify(entry),
  }));
  for (const part of chunkRows(rows)) await tx(ENTRIES).insert(part);
  const oldest = await tx<EntryRow>(ENTRIES)
    .where(key)
    .orderBy('at', 'desc')
    .offset(MAX_ENTRIES - 1)
    .first('at');
  if (!oldest) return;
  await tx<EntryRow>(ENTRIES)
    .where(key)
    .andWhere('at', '<', oldest.at)
    .delete();
}
