import {
  AppRef,
  RestoreTestRecord,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  publicTest,
  StoredTest,
} from '@stateful-apps/backstage-plugin-common/internal';
import { supersededTests } from '@stateful-apps/engine/protection';
import { Knex } from 'knex';
import { Clock, isoTime } from '../../lib/clock';
import { appColumns } from '../../lib/database/queries';

const TABLE = 'restore_tests';
/** The clocks of backend replicas differ, and a transaction can commit late. */
const OVERLAP_MS = 2 * 60_000;
/** An auditor gets a whole year, whatever the retention of history. */
const KEPT_MS = 400 * 86_400_000;
const CLAIM_MS = 10_000;
/** At most this many tests run in a cluster. */
const SLOTS = [0, 1];

interface Row extends AppRef {
  id: string;
  started_at: string;
  updated_at: string;
  is_running: 1 | null;
  slot: number | null;
  is_current: 1 | null;
  test: string;
  log?: string | null;
}

const COLUMNS = [
  'cluster',
  'namespace',
  'name',
  'id',
  'slot',
  'is_current',
  'test',
] as const;

/** A test that runs, waits for a slot, or still has its pod. */
export interface OpenTest {
  ref: AppRef;
  test: StoredTest;
  hasSlot: boolean;
}

/**
 * The restore tests of all backend replicas. Its unique keys allow one test per
 * app, and two per cluster. It keeps those that decisions need in memory.
 */
export class TestTable {
  readonly #tests = new Map<string, readonly StoredTest[]>();
  readonly #open = new Map<string, OpenTest>();
  readonly #listeners = new Set<(ref: AppRef) => void>();
  /** Rows that were written before this time have been read. */
  #since?: string;
  #reading: Promise<unknown> = Promise.resolve();

  constructor(private readonly options: { knex: Knex; clock: Clock }) {}

  /** Newest first. The same array until one of them changes. */
  of(ref: AppRef): readonly StoredTest[] | undefined {
    return this.#tests.get(stringifyAppRef(ref));
  }

  open(): OpenTest[] {
    return [...this.#open.values()];
  }

  isFull(cluster: string): boolean {
    const held = this.open().filter(it => it.ref.cluster === cluster);
    return held.length >= SLOTS.length;
  }

  subscribe(listener: (ref: AppRef) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Reads what has changed. Reads take turns, so that none applies an older row. */
  refresh(): Promise<void> {
    const read = this.#reading.then(() => this.#read());
    this.#reading = read.catch(() => {});
    return read;
  }

  /**
   * @param needsSlot - Whether to add a running test only together with a slot.
   * @returns false if the app has this test or a running one, or if no slot is free.
   */
  async add(
    ref: AppRef,
    test: StoredTest,
    needsSlot = false,
  ): Promise<boolean> {
    const row = { ...appColumns(ref), id: test.id, ...this.#columns(test) };
    for (const slot of needsSlot ? SLOTS : [null]) {
      const added = await this.#query()
        .insert({ ...row, slot, is_current: 1 })
        .onConflict()
        .ignore()
        .returning('id');
      if (added.length > 0) return this.#settle(ref);
    }
    return false;
  }

  /** Gives a waiting test a slot, if one is free. */
  async takeSlot({ ref, test }: OpenTest): Promise<void> {
    const held = await this.#query()
      .where({ cluster: ref.cluster })
      .whereNotNull('slot')
      .pluck('slot');
    const slot = SLOTS.find(it => !held.includes(it));
    if (slot !== undefined)
      await this.#write(ref, test.id, { slot }, { slot: null, is_running: 1 });
  }

  /** Lets one replica create a running test's pod. If that one is killed first, another may after a while. */
  async claim(ref: AppRef, id: string): Promise<boolean> {
    const { test } = (await this.find(ref, id)) ?? {};
    const now = this.options.clock.now();
    if (!test || test.podUid || now - (test.claimedAt ?? 0) < CLAIM_MS)
      return false;
    const expected = { is_running: 1, test: JSON.stringify(test) } as const;
    const change = this.#columns({ ...test, claimedAt: now });
    return this.#write(ref, id, change, expected);
  }

  /** Changes a running test. Only the first replica that ends it succeeds. */
  update(ref: AppRef, test: StoredTest, log?: string): Promise<boolean> {
    const change = { ...this.#columns(test), log };
    return this.#write(ref, test.id, change, { is_running: 1 });
  }

  /** Changes a test that has ended. */
  amend(ref: AppRef, test: StoredTest): Promise<boolean> {
    return this.#write(ref, test.id, this.#columns(test), { is_running: null });
  }

  release({ ref, test }: Omit<OpenTest, 'hasSlot'>): Promise<boolean> {
    return this.#write(ref, test.id, { slot: null }, { is_running: null });
  }

  async find(ref: AppRef, id: string) {
    const row = await this.#query()
      .where({ ...appColumns(ref), id })
      .first('test', 'log');
    return row && { test: JSON.parse(row.test) as StoredTest, log: row.log };
  }

  /** The test with this ID, whichever app of a namespace it is of. */
  async findIn(cluster: string, namespace: string, id: string) {
    const row = await this.#query()
      .where({ cluster, namespace, id })
      .first(...COLUMNS);
    return (
      row && { ref: appColumns(row), test: JSON.parse(row.test) as StoredTest }
    );
  }

  /** Newest first, by start and ID. */
  async list(filter: {
    ref?: AppRef;
    since?: string;
    before?: { startedAt: string; id: string };
    limit: number;
  }): Promise<Array<RestoreTestRecord & { appUid: string }>> {
    const { ref, since = '', before, limit } = filter;
    const query = this.#query()
      .select(...COLUMNS)
      .where(ref ? appColumns(ref) : {})
      .where('started_at', '>=', since)
      .orderBy('started_at', 'desc')
      .orderBy('id', 'desc')
      .limit(limit);
    if (before)
      query.whereRaw('(started_at, id) < (?, ?)', [
        before.startedAt,
        before.id,
      ]);
    return (await query).map(row => {
      const test: StoredTest = JSON.parse(row.test);
      return {
        ...appColumns(row),
        appUid: test.appUid,
        test: publicTest(test),
      };
    });
  }

  async prune(): Promise<void> {
    const before = new Date(this.options.clock.now() - KEPT_MS).toISOString();
    await this.#query().where('started_at', '<', before).delete();
  }

  #query() {
    return this.options.knex<Row>(TABLE);
  }

  #columns({ dueAgainAt: _, ...test }: StoredTest) {
    return {
      test: JSON.stringify(test),
      started_at: test.startedAt,
      updated_at: isoTime(this.options.clock),
      is_running: test.state === 'running' ? (1 as const) : null,
    };
  }

  async #write(
    ref: AppRef,
    id: string,
    change: Partial<Row>,
    expected: Partial<Row>,
  ): Promise<boolean> {
    const changed = await this.#query()
      .where({ ...appColumns(ref), id, ...expected })
      .update({ ...change, updated_at: isoTime(this.options.clock) });
    await this.#settle(ref);
    return changed > 0;
  }

  /** Reads a write back, and retires the tests that it supersedes. */
  async #settle(ref: AppRef): Promise<true> {
    const { clock } = this.options;
    await this.refresh();
    const ids = supersededTests(this.of(ref) ?? [], clock.now()).map(
      it => it.id,
    );
    if (ids.length > 0)
      await this.#query()
        .where({ ...appColumns(ref), slot: null })
        .whereIn('id', ids)
        .update({ is_current: null, updated_at: isoTime(clock) });
    return true;
  }

  async #read(): Promise<void> {
    const since = new Date(this.options.clock.now() - OVERLAP_MS).toISOString();
    const query = this.#query().select(...COLUMNS);
    const rows = await (this.#since
      ? query.where('updated_at', '>', this.#since)
      : query.where({ is_current: 1 }));
    this.#since = since;
    for (const row of rows) this.#apply(row);
  }

  #apply(row: Pick<Row, (typeof COLUMNS)[number]>): void {
    const ref = appColumns(row);
    const key = stringifyAppRef(ref);
    const test: StoredTest = JSON.parse(row.test);
    const hasSlot = row.slot !== null;
    if (hasSlot || test.state === 'running')
      this.#open.set(`${key} ${test.id}`, { ref, test, hasSlot });
    else this.#open.delete(`${key} ${test.id}`);
    const tests = this.#tests.get(key) ?? [];
    const known = tests.find(it => it.id === test.id);
    if (row.is_current ? JSON.stringify(known) === row.test : !known) return;
    this.#tests.set(
      key,
      [
        ...tests.filter(it => it !== known),
        ...(row.is_current ? [test] : []),
      ].sort(
        (a, b) =>
          b.startedAt.localeCompare(a.startedAt) || b.id.localeCompare(a.id),
      ),
    );
    for (const listener of this.#listeners) listener(ref);
  }
}
