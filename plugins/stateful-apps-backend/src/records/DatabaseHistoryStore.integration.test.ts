import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  IdentityChange,
  IdentityIncarnation,
  RaftRecord,
} from '@stateful-apps/backstage-plugin-common/internal';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseHistoryStore } from './DatabaseHistoryStore';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'consul' };
const SEEN_AT = '2026-11-22T10:00:00.000Z';

function incarnation(podUid: string, nodeId?: string): IdentityIncarnation {
  return {
    podUid,
    nodeName: 'node-1',
    claimUids: { data: 'claim-1' },
    ...(nodeId && { nodeId }),
  };
}

function change(
  ordinal: number,
  to: string,
  at: string,
  nodeId?: string,
): IdentityChange {
  return {
    ordinal,
    at,
    from: incarnation('before'),
    to: incarnation(to, nodeId),
  };
}

const databases = TestDatabases.create({ disableDocker: true });

describe.each(databases.eachSupportedId())('DatabaseHistoryStore, %p', id => {
  async function create() {
    const knex = await databases.init(id);
    const database = mockServices.database({
      knex,
      migrations: { skip: false },
    });
    const open = async () =>
      new DatabaseHistoryStore(await openDatabase(database));
    return { knex, open, store: await open() };
  }

  it('persists across a restart', async () => {
    const { store, open } = await create();
    const incarnations = { 0: incarnation('b', 'node-id') };
    const changes = [change(0, 'b', SEEN_AT, 'node-id')];
    await store.save(REF, 'set', { incarnations, changes }, SEEN_AT);
    const restarted = await open();
    expect(await restarted.load('one', 'set')).toEqual({
      incarnations,
      changes,
    });
    expect(await restarted.list('one', 'set')).toEqual(changes);
  });

  it('loads a fleet with few queries, and keeps StatefulSets apart', async () => {
    const { store, knex } = await create();
    const sets = Array.from({ length: 60 }, (_, n) => ({
      cluster: n % 2 ? 'one' : 'two',
      uid: `set-${Math.floor(n / 2)}`,
      history: {
        incarnations: { 0: incarnation(`pod-${n}`) },
        changes: [
          change(1, `old-${n}`, SEEN_AT),
          change(0, `pod-${n}`, '2026-11-22T11:00:00.000Z'),
        ],
      },
    }));
    for (const { cluster, uid, history } of sets) {
      await store.save({ ...REF, cluster }, uid, history, SEEN_AT);
    }
    const onQuery = jest.fn();
    knex.on('query', onQuery);
    expect(
      await Promise.all(
        sets.map(({ cluster, uid }) => store.load(cluster, uid)),
      ),
    ).toEqual(sets.map(({ history }) => history));
    expect(onQuery.mock.calls.length).toBeLessThan(10);
  });

  it('loads the last 200 changes of each set', async () => {
    const { store } = await create();
    const changes = Array.from({ length: 205 }, (_, n) =>
      change(n, `pod-${n}`, SEEN_AT),
    );
    const uids = ['a', 'b'];
    for (const uid of uids)
      await store.save(REF, uid, { incarnations: {}, changes }, SEEN_AT);
    const loaded = await Promise.all(uids.map(uid => store.load('one', uid)));
    for (const each of loaded) expect(each.changes).toEqual(changes.slice(5));
  });

  it('loads the others where a row of one set is damaged', async () => {
    const { store, knex } = await create();
    const history = { incarnations: { 0: incarnation('a') }, changes: [] };
    for (const uid of ['damaged', 'whole'])
      await store.save(REF, uid, history, SEEN_AT);
    await knex('identities')
      .where({ set_uid: 'damaged' })
      .update({ incarnation: '{' });
    expect(
      await Promise.allSettled([
        store.load('one', 'damaged'),
        store.load('one', 'whole'),
      ]),
    ).toMatchObject([{ status: 'rejected' }, { value: history }]);
  });

  it('stores the Raft record, and keeps it if a save omits it', async () => {
    const { store, open } = await create();
    const raft: RaftRecord = {
      highest: {
        lastTerm: 2,
        lastIndex: 812,
        nodeId: 'a',
        ordinal: 0,
        at: SEEN_AT,
      },
      servers: [
        {
          nodeId: 'a',
          node: 'consul-0',
          address: '10.0.0.1:8300',
          voter: true,
        },
      ],
    };
    const nothing = { incarnations: {}, changes: [] };
    await store.save(REF, 'set', { ...nothing, raft }, SEEN_AT);
    await store.save(REF, 'set', nothing, SEEN_AT);
    const restarted = await open();
    expect(await restarted.load('one', 'set')).toEqual({ ...nothing, raft });
    await restarted.prune('2028-01-01T00:00:00.000Z');
    expect(await restarted.load('one', 'set')).toEqual(nothing);
  });

  it('has no history for a recreated StatefulSet or another cluster', async () => {
    const { store } = await create();
    const changes = [change(0, 'b', SEEN_AT)];
    await store.save(REF, 'set', { incarnations: {}, changes }, SEEN_AT);
    const nothing = { incarnations: {}, changes: [] };
    expect(await store.load('one', 'set again')).toEqual(nothing);
    expect(await store.load('two', 'set')).toEqual(nothing);
  });

  it('stores a change from two backend replicas once, with the first timestamp and the newest details', async () => {
    const { store } = await create();
    const seen = (at: string, nodeId?: string) =>
      store.save(
        REF,
        'set',
        { incarnations: {}, changes: [change(0, 'b', at, nodeId)] },
        at,
      );
    await seen(SEEN_AT);
    await seen('2026-11-22T10:00:01.000Z', 'node-id');
    expect(await store.list('one', 'set')).toEqual([
      change(0, 'b', SEEN_AT, 'node-id'),
    ]);
  });

  it('saves many replicas and changes at once, and lists the newest 200', async () => {
    const { store } = await create();
    const at = (index: number) => new Date(1e12 + index * 1000).toISOString();
    const changes = Array.from({ length: 230 }, (_, index) =>
      change(index % 5, `pod-${index}`, at(index)),
    );
    const incarnations = Object.fromEntries(
      Array.from({ length: 120 }, (_, it) => [it, incarnation(`pod-${it}`)]),
    );
    await store.save(REF, 'set', { incarnations, changes }, SEEN_AT);
    const listed = await store.list('one', 'set');
    expect(listed).toHaveLength(200);
    expect(listed[0].to.podUid).toBe('pod-229');
    expect((await store.load('one', 'set')).incarnations).toEqual(incarnations);
  });

  it('prunes by age and by the limit per app', async () => {
    const { store, knex } = await create();
    const at = (index: number) =>
      new Date(Date.parse(SEEN_AT) + index * 1000).toISOString();
    const many = Array.from({ length: 230 }, (_, index) =>
      change(0, `pod-${index}`, at(index)),
    );
    const incarnations = { 0: incarnation('pod-229') };
    await store.save(REF, 'busy', { incarnations, changes: many }, SEEN_AT);
    await store.save(
      REF,
      'quiet',
      {
        incarnations: {},
        changes: [
          change(0, 'old', '2026-10-01T00:00:00.000Z'),
          change(0, 'new', SEEN_AT),
        ],
      },
      SEEN_AT,
    );
    await store.prune('2026-11-01T00:00:00.000Z');
    const left = await knex('identity_changes').select('set_uid', 'to_pod_uid');
    expect(left.filter(it => it.set_uid === 'busy')).toHaveLength(200);
    expect(left.filter(it => it.set_uid === 'quiet')).toEqual([
      { set_uid: 'quiet', to_pod_uid: 'new' },
    ]);
    expect((await store.load('one', 'busy')).incarnations).toEqual(
      incarnations,
    );
    await store.prune('2028-01-01T00:00:00.000Z');
    expect(await knex('identities')).toEqual([]);
  });

  it('rolls its migrations back to an empty database', async () => {
    const { knex } = await create();
    const directory = `${__dirname}/../../migrations`;
    await knex.migrate.rollback({ directory }, true);
    expect(await knex.schema.hasTable('identity_changes')).toBe(false);
    expect(await knex.schema.hasTable('identities')).toBe(false);
  });
});
