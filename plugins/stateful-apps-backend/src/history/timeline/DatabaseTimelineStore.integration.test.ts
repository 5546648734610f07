import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { AppRef, TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { TimelineChange } from '@stateful-apps/engine/history';
import { openDatabase } from '../../lib/database/openDatabase';
import { DatabaseTimelineStore } from './DatabaseTimelineStore';
import { TimelinePosition } from './TimelineStore';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'consul' };
const START = Date.parse('2026-12-17T10:00:00.000Z');

function at(seconds: number): string {
  return new Date(START + seconds * 1000).toISOString();
}

function entry(sentence: string, seconds: number): TimelineEntry {
  return {
    at: at(seconds),
    lane: 'member',
    reason: 'MemberFailed',
    sentence,
    evidence: [{ object: 'Consul/consul-0', field: 'members', value: 'x' }],
  };
}

/** `consul-0` is seen in another state. */
function change(value: string, seconds: number): TimelineChange {
  return { mark: 'member consul-0', value, entry: entry(value, seconds) };
}

function seen(...changes: TimelineChange[]) {
  return {
    marks: new Map(changes.map(({ mark, value }) => [mark, value])),
    changes,
    seenAt: at(0),
  };
}

const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('DatabaseTimelineStore, %p', id => {
  async function create() {
    const knex = await databases.init(id);
    const database = mockServices.database({
      knex,
      migrations: { skip: false },
    });
    const open = async () =>
      new DatabaseTimelineStore(await openDatabase(database));
    const store = await open();
    const sentences = async () => {
      const { items } = await store.list(REF, { limit: 200 });
      return items.map(({ sentence }) => sentence);
    };
    return { knex, open, store, sentences };
  }

  it('loads a fleet with few queries, and keeps apps apart', async () => {
    const { store, knex } = await create();
    const refs = Array.from({ length: 60 }, (_, n) => ({
      cluster: `cluster-${n % 3}`,
      namespace: `namespace-${n % 4}`,
      name: `app-${n % 5}`,
    }));
    const known = [];
    for (const [n, ref] of refs.entries()) {
      const observed = seen(change(`state-${n}`, n));
      const { last } = await store.keep(ref, observed);
      known.push({ marks: observed.marks, last });
    }
    const onQuery = jest.fn();
    knex.on('query', onQuery);
    expect(await Promise.all(refs.map(ref => store.load(ref)))).toEqual(known);
    expect(onQuery.mock.calls.length).toBeLessThan(10);
  });

  it('saves many apps at once, and each change only once', async () => {
    const { store } = await create();
    const refs = Array.from({ length: 120 }, (_, n) => ({
      ...REF,
      name: `app-${Math.floor(n / 2)}`,
    }));
    const results = await Promise.all(
      refs.map(ref => store.keep(ref, seen(change(ref.name, 0)))),
    );
    expect(results.flatMap(({ news }) => news)).toHaveLength(60);
    for (const [n, ref] of refs.entries()) {
      expect(await store.load(ref)).toEqual({
        marks: seen(change(ref.name, 0)).marks,
        last: results[n].last,
      });
    }
  });

  it("persists each app's timeline across a restart", async () => {
    const { store, open } = await create();
    await store.keep(REF, seen(change('failed', 1)));
    const restarted = await open();
    expect(await restarted.load(REF)).toEqual({
      marks: new Map([['member consul-0', 'failed']]),
      last: 1,
    });
    expect(await restarted.list(REF, { limit: 10 })).toEqual({
      items: [entry('failed', 1)],
    });
    const other = { ...REF, cluster: 'two' };
    expect(await restarted.load(other)).toEqual({ marks: new Map(), last: 0 });
    expect(await restarted.list(other, { limit: 10 })).toEqual({ items: [] });
  });

  it('stores a change once if several backend replicas see it', async () => {
    const { open, sentences } = await create();
    const replicas = await Promise.all([open(), open(), open()]);
    const kept = await Promise.all(
      replicas.map((replica, index) =>
        replica.keep(REF, seen(change('failed', index))),
      ),
    );
    expect(kept.filter(({ news }) => news.length > 0)).toHaveLength(1);
    expect(new Set(kept.map(({ last }) => last)).size).toBe(1);
    expect(await sentences()).toEqual(['failed']);
  });

  it('stores a change again if it recurs', async () => {
    const { store, sentences } = await create();
    for (const [index, value] of ['failed', 'alive', 'failed'].entries()) {
      await store.keep(REF, seen(change(value, index)));
    }
    expect(await sentences()).toEqual(['failed', 'alive', 'failed']);
  });

  it('deletes a removed mark', async () => {
    const { store } = await create();
    await store.keep(REF, seen(change('failed', 0)));
    const { value: _, ...gone } = change('gone', 1);
    await store.keep(REF, {
      marks: new Map([['member consul-0', undefined]]),
      changes: [gone],
      seenAt: at(1),
    });
    expect((await store.load(REF)).marks).toEqual(new Map());
  });

  it('paginates, even across entries with the same timestamp', async () => {
    const { store } = await create();
    for (const index of [0, 1, 2, 3, 4, 5, 6]) {
      await store.add(REF, entry(String(index), Math.floor(index / 4)));
    }
    const pages: string[] = [];
    let before: TimelinePosition | undefined;
    do {
      const page = await store.list(REF, { limit: 3, before });
      pages.push(page.items.map(({ sentence }) => sentence).join());
      before = page.next;
    } while (before);
    expect(pages).toEqual(['6,5,4', '3,2,1', '0']);
  });

  it('keeps the newest 500 entries of an app, and none that are old', async () => {
    const { store, knex } = await create();
    const many = Array.from({ length: 620 }, (_, index) => ({
      ...change(String(index), index),
      mark: `member ${index}`,
    }));
    await store.keep(REF, seen(...many));
    const rows = await knex('timeline_entries').select('at').orderBy('at');
    expect(rows).toHaveLength(500);
    expect(rows[0].at).toBe(at(120));
    await store.prune(at(600));
    expect(await knex('timeline_entries')).toHaveLength(20);
    expect(await knex('timeline_marks')).toHaveLength(1);
    await store.prune('2029-01-01T00:00:00.000Z');
    expect(await knex('timeline_marks')).toEqual([]);
  });

  it('rolls its migrations back to an empty database', async () => {
    const { knex } = await create();
    const directory = `${__dirname}/../../../migrations`;
    await knex.migrate.rollback({ directory }, true);
    expect(await knex.schema.hasTable('timeline_entries')).toBe(false);
    expect(await knex.schema.hasTable('timeline_marks')).toBe(false);
  });
});
