import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { SnapshotOwners } from '../auth/SnapshotOwners';
import { openDatabase } from '../lib/database/openDatabase';
import { untilIdle } from '../notifications/__testUtils__/startAlerts';
import { pruneSuperseded } from '../records/pruneSuperseded';
import { SnapshotWatches } from '../watch/SnapshotWatches';
import { applyEvent } from '../watch/store/applyEvent';
import { DefaultClusterStore } from '../watch/store/DefaultClusterStore';
import { SnapshotRecordPruner } from './SnapshotRecordPruner';
import { handleKey } from './snapshotRecords';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ disableDocker: true });
const resource = 'volumesnapshotcontents';
const APP = { cluster: 'one', namespace: 'shop', name: 'db' };
const [OLD, BEFORE] = ['2026-01-01T00:00:00Z', '2026-10-01T00:00:00Z'];
const CONTENT = {
  ...{ name: 'content', uid: 'content', resourceVersion: '1' },
  ...{ driver: 'csi.example.com', handle: 'handle', isRetained: true },
  snapshot: { namespace: 'shop', name: 'data-db-0-auto', uid: 'snapshot' },
};
const HANDLE = handleKey(CONTENT);

describe.each(databases.eachSupportedId())('old records in %p', id => {
  let knex;
  let clock;
  let pruner;
  let apply;
  let state;
  let clusters;

  const record = (...uids) =>
    knex('snapshot_owners').insert(
      uids.map(uid => ({ ...APP, uid, owners: '[]', recorded_at: OLD })),
    );
  const kept = () => knex('snapshot_owners').orderBy('uid').pluck('uid');

  beforeAll(async () => {
    knex = await openDatabase(
      mockServices.database({ knex: await databases.init(id), migrations: {} }),
    );
  });
  beforeEach(async () => {
    await knex('snapshot_owners').delete();
    [clock, state] = [new ManualClock(), 'live'];
    const store = new DefaultClusterStore();
    const watches = new SnapshotWatches({ store });
    apply = event => {
      watches.note({ resource, ...event });
      applyEvent(store, { resource, ...event });
    };
    const watcher = {
      ...{ cluster: 'one', store, namespaces: () => [] },
      freshness: () => [{ resource: 'persistentvolumeclaims', state }],
      knowsContents: () => true,
      takeDestroyedContents: () => watches.takeDestroyed(),
    };
    clusters = new Map([['one', { watcher }]]);
    pruner = new SnapshotRecordPruner({
      ...{ knex, clock, logger: mockServices.logger.mock() },
      fleet: { clusters: () => clusters },
    });
    apply({ type: 'upsert', facts: CONTENT });
  });

  const destroy = { type: 'upsert', facts: { ...CONTENT, isRetained: false } };
  const remove = { type: 'delete', uid: 'content' };
  const twin = { ...CONTENT, name: 'import', uid: 'import' };
  it.each([
    ['is deleted with its snapshot', [destroy, remove], []],
    ['is deleted under Retain', [remove], [HANDLE]],
    [
      'is not in a list',
      [destroy, { type: 'retain', uids: new Set() }],
      [HANDLE],
    ],
    [
      'has a twin',
      [{ type: 'upsert', facts: twin }, destroy, remove],
      [HANDLE],
    ],
  ])('of a content that %s', async (_, events, expected) => {
    await record(HANDLE);
    const stop = new AbortController();
    const polling = pruner.poll(stop.signal);
    events.forEach(apply);
    await clock.advance(60_000);
    await untilIdle(knex);
    stop.abort();
    await polling;
    await pruner.prune(BEFORE);
    expect(await kept()).toEqual(expected);
  });

  it('of objects that are gone are deleted only while their cluster is read', async () => {
    await record('gone', 'snapshot');
    state = 'stale';
    await pruner.prune(BEFORE);
    const listed = clusters;
    [state, clusters] = ['live', new Map()];
    await pruner.prune(BEFORE);
    expect(await kept()).toEqual(['gone', 'snapshot']);
    clusters = listed;
    await pruner.prune(BEFORE);
    expect(await kept()).toEqual(['snapshot']);
  });

  it('are read only by their keys, within their namespace', async () => {
    await record('a', 'b', HANDLE);
    const owners = new SnapshotOwners({ knex, clock });
    const read = async place => [
      ...(await owners.recordsIn(place, ['b', 'other'])).keys(),
    ];
    expect(await read({ cluster: 'one' })).toEqual(['b']);
    expect(await read({ cluster: 'one', namespace: 'lab' })).toEqual([]);
  });

  it('of a link are deleted once a later StatefulSet has long replaced them', async () => {
    const rows = [
      ['a', 'replaced', OLD],
      ['a', 'known', '2026-02-01'],
      ['a', 'just-replaced', '2026-03-01'],
      ['a', 'newest', '2026-11-01'],
      ['b', 'only', OLD],
    ];
    await knex('entity_links').insert(
      rows.map(([link, uid, at]) => ({
        ...{ link, set_uid: uid, state: '{}' },
        created_at: Date.parse(at),
      })),
    );
    await knex('known_apps').insert({ ...APP, uid: 'known', record: '{}' });
    await pruneSuperseded(knex, BEFORE);
    expect((await knex('entity_links').pluck('set_uid')).sort()).toEqual([
      'just-replaced',
      'known',
      'newest',
      'only',
    ]);
  });
});
