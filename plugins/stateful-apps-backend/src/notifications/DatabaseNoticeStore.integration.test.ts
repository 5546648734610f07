import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseNoticeStore } from './DatabaseNoticeStore';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'consul' };
const APP = { ref: REF, uid: 'first' };
const at = '2026-12-17T10:00:00.000Z';
const LOST = 'needs-person QuorumLost';
const ALL_LOST = 'needs-person AllLost';

const databases = TestDatabases.create({ disableDocker: true });

jest.setTimeout(60_000);

describe.each(databases.eachSupportedId())('DatabaseNoticeStore, %p', id => {
  async function create() {
    const knex = await databases.init(id);
    const database = mockServices.database({
      knex,
      migrations: { skip: false },
    });
    return {
      knex,
      store: new DatabaseNoticeStore(await openDatabase(database)),
    };
  }

  it('lets only one replica record each notice', async () => {
    const { store } = await create();
    const all = (from?: string, to?: string) =>
      Promise.all([1, 2, 3].map(() => store.change(APP, { from, to, at })));
    const once = [false, false, true];
    expect((await all(undefined, LOST)).sort()).toEqual(once);
    expect(await store.find(APP)).toBe(LOST);
    expect((await all(LOST, ALL_LOST)).sort()).toEqual(once);
    expect(await store.load()).toEqual(
      new Map([['one/course/consul', { uid: 'first', told: ALL_LOST }]]),
    );
    expect((await all(ALL_LOST, undefined)).sort()).toEqual(once);
    expect(await store.find(APP)).toBeUndefined();
  });

  it('records nothing if another replica sent a different notice', async () => {
    const { store } = await create();
    await store.change(APP, { from: undefined, to: LOST, at });
    const late = { from: ALL_LOST, to: undefined, at };
    expect(await store.change(APP, late)).toBe(false);
    expect(await store.find(APP)).toBe(LOST);
  });

  it('treats a recreated StatefulSet as a different app', async () => {
    const { store } = await create();
    const again = { ref: REF, uid: 'second' };
    const news = { from: undefined, to: LOST, at };
    await store.change(APP, news);
    expect(await store.find(again)).toBeUndefined();
    expect(await store.change(again, news)).toBe(true);
    expect(await store.change(again, news)).toBe(false);
    expect(await store.find(again)).toBe(LOST);
    expect(await store.find(APP)).toBeUndefined();
  });

  it('prunes apps that were last seen before the cutoff', async () => {
    const { store } = await create();
    await store.change(APP, { from: undefined, to: LOST, at });
    await store.prune(at);
    expect((await store.load()).size).toBe(1);
    const nextDay = '2026-12-18T00:00:00.000Z';
    await store.see(APP, nextDay);
    await store.see({ ref: REF, uid: 'second' }, '2026-12-19T00:00:00.000Z');
    await store.prune(nextDay);
    expect((await store.load()).size).toBe(1);
    await store.prune('2026-12-18T00:00:01.000Z');
    expect((await store.load()).size).toBe(0);
  });

  it('migrates down to an empty database', async () => {
    const { knex } = await create();
    const directory = `${__dirname}/../../migrations`;
    await knex.migrate.rollback({ directory }, true);
    expect(await knex.schema.hasTable('verdict_notices')).toBe(false);
  });
});
