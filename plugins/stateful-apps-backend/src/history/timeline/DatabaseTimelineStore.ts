import {
  AppRef,
  stringifyAppRef,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import { STATUS_MARK, TimelineChange } from '@stateful-apps/engine/history';
import { Knex } from 'knex';
import { CommitGroup } from '../../lib/database/CommitGroup';
import {
  appColumns,
  chunkRows,
  KeyBatch,
  readTogether,
} from '../../lib/database/queries';
import {
  KnownTimeline,
  MAX_ENTRIES,
  TimelineDelta,
  TimelinePage,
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

type AppDelta = TimelineDelta & { ref: AppRef };

interface Kept {
  news: TimelineChange[];
  last: number;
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
  readonly #writes: CommitGroup<AppDelta, Kept>;
  readonly #knownOf = readTogether((refs: readonly AppRef[]) =>
    readKnown(this.#knex, refs),
  );

  /** @param knex - from `openDatabase`. */
  constructor(knex: Knex) {
    this.#knex = knex;
    this.#writes = new CommitGroup(knex, keepAll);
  }

  async load(ref: AppRef): Promise<KnownTimeline> {
    const { marks = '[]', last } = await this.#knownOf(ref);
    return { marks: new Map(JSON.parse(marks)), last };
  }

  async listUnknown(): Promise<Array<{ ref: AppRef; status: string }>> {
    const rows = await this.#knex<MarksRow>(MARKS).where(
      'marks',
      'like',
      `%["${STATUS_MARK}","unknown %`,
    );
    return rows.map(row => ({
      ref: appColumns(row),
      status: new Map<string, string>(JSON.parse(row.marks)).get(STATUS_MARK)!,
    }));
  }

  keep(ref: AppRef, delta: TimelineDelta): Promise<Kept> {
    return this.#writes.write({ ref: appColumns(ref), ...delta });
  }

  async add(ref: AppRef, entry: TimelineEntry): Promise<number> {
    return this.#knex.transaction(async tx => {
      const [last] = await append(tx, [{ ref, entries: [entry] }]);
      return last;
    });
  }

  async list(
    ref: AppRef,
    { limit, before, since }: Parameters<TimelineStore['list']>[1],
  ): Promise<TimelinePage> {
    const query = this.#knex<EntryRow>(ENTRIES).where(appColumns(ref));
    if (since) query.andWhere('at', '>=', since);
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
  const totals = await readTotals(knex, refs);
  return totals.map(({ last }, at) => ({
    marks: marks[at].at(0)?.marks,
    last,
  }));
}

/** The number of each app's entries, and the ID of the last one or 0. */
async function readTotals(knex: Knex, refs: readonly AppRef[]) {
  const batch = new KeyBatch(knex, APP_KEY, refs);
  // PostgreSQL returns counts as strings.
  const totals = batch.split<AppRef & { last: number; count: number | string }>(
    await batch
      .from(ENTRIES)
      .groupBy(...APP_KEY)
      .max({ last: 'id' })
      .count({ count: 'id' })
      .select(...APP_KEY),
  );
  return totals.map(([row]) => ({
    count: Number(row?.count ?? 0),
    last: row?.last ?? 0,
  }));
}

async function keepAll(
  tx: Knex.Transaction,
  deltas: readonly AppDelta[],
): Promise<Kept[]> {
  // The upsert locks the rows, so other backend replicas wait and then skip
  // these changes.
  const stored: MarksRow[] = await tx<MarksRow>(MARKS)
    .insert(
      deltas.map(({ ref, seenAt }) => ({
        ...ref,
        seen_at: seenAt,
        marks: '[]',
      })),
    )
    .onConflict(APP_KEY)
    .merge(['seen_at'])
    .returning('*');
  const rows = new Map(stored.map(row => [stringifyAppRef(row), row]));
  const changedRows = new Set<MarksRow>();
  const news = deltas.map(delta => {
    const row = rows.get(stringifyAppRef(delta.ref))!;
    const marks = new Map<string, string>(JSON.parse(row.marks));
    // Another replica sees the app, so a new reason for this one's blindness is no news.
    const isCorrected =
      marks.get(STATUS_MARK)?.startsWith('unknown') === false &&
      delta.changes.every(
        ({ mark, entry }) =>
          mark !== STATUS_MARK ||
          (entry.was === 'unknown' && entry.state === 'unknown'),
      ) &&
      delta.marks.get(STATUS_MARK)?.startsWith('unknown');
    const ignored = isCorrected ? STATUS_MARK : undefined;
    const unsaved = delta.changes.filter(
      ({ mark, value }) => mark !== ignored && marks.get(mark) !== value,
    );
    for (const [mark, value] of delta.marks) {
      if (mark === ignored) continue;
      if (value === undefined) marks.delete(mark);
      else marks.set(mark, value);
    }
    row.marks = JSON.stringify([...marks]);
    if (delta.marks.size > 0) changedRows.add(row);
    return unsaved;
  });
  if (changedRows.size > 0) {
    await tx<MarksRow>(MARKS)
      .insert([...changedRows])
      .onConflict(APP_KEY)
      .merge(['marks']);
  }
  const lasts = await append(
    tx,
    deltas.map(({ ref }, index) => ({
      ref,
      entries: news[index].map(({ entry }) => entry),
    })),
  );
  return lasts.map((last, index) => ({ news: news[index], last }));
}

/**
 * Inserts entries and trims each timeline to `MAX_ENTRIES`. Returns the ID of
 * each app's last entry.
 */
async function append(
  tx: Knex.Transaction,
  apps: ReadonlyArray<{ ref: AppRef; entries: readonly TimelineEntry[] }>,
): Promise<number[]> {
  const rows = apps.flatMap(({ ref, entries }) =>
    entries.map(entry => ({
      ...appColumns(ref),
      at: entry.at,
      entry: JSON.stringify(entry),
    })),
  );
  for (const part of chunkRows(rows)) await tx(ENTRIES).insert(part);
  const refs = apps.map(({ ref }) => ref);
  const totals = await readTotals(tx, refs);
  const lasts: number[] = [];
  for (const [index, ref] of refs.entries()) {
    const { count, last } = totals[index];
    lasts.push(count > MAX_ENTRIES ? await trim(tx, ref) : last);
  }
  return lasts;
}

/** Deletes an app's oldest entries. Returns the ID of the last one that remains. */
async function trim(tx: Knex.Transaction, ref: AppRef): Promise<number> {
  const entries = () => tx<EntryRow>(ENTRIES).where(appColumns(ref));
  const oldest = await entries()
    .orderBy('at', 'desc')
    .offset(MAX_ENTRIES - 1)
    .first('at');
  if (oldest) await entries().andWhere('at', '<', oldest.at).delete();
  const [{ last }] = await readTotals(tx, [ref]);
  return last;
}
