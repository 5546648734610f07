import { mockServices } from '@backstage/backend-test-utils';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { openDatabase } from '../lib/database/openDatabase';
import { SnapshotOwners } from './SnapshotOwners';

jest.setTimeout(60_000);

const first = withSnapshots(loadFixture('web-two-identities'));
const { items } = first.snapshots;
const UIDS = items.map(it => it.uid);
// With a snapshot of an earlier app, each synchronization is reported.
items.push({ ...items[0], uid: 'unrecorded', appUid: 'earlier' });
const recreated = {
  ...first,
  statefulSet: { ...first.statefulSet, uid: 'second' },
};

let database;
let knex;
let clock;
let owners;
let contents;
beforeAll(async () => {
  database = await openFileDatabase();
  knex = await openDatabase(
    mockServices.database({ knex: database.knex, migrations: {} }),
  );
});
beforeEach(async () => {
  clock = new ManualClock();
  contents = [];
  await knex('snapshot_owners').delete();
});
afterAll(() => database.close());

/** A new backend sees the app with these owners. Returns a function that reads what it inherits, or another field. */
async function see(inputs, present, get = _uid => true) {
  const store = {
    get: (_, uid) => get(uid),
    find: (resource, name) =>
      resource === 'volumesnapshotcontents'
        ? contents.find(it => it.name === name)
        : undefined,
    contentsIn: () => contents,
  };
  owners = present;
  const records = new SnapshotOwners({
    knex,
    clock,
    logger: mockServices.logger.mock(),
    owners: { load: async () => {}, of: () => owners },
  });
  await new Promise(resolve => records.complete(inputs, store, resolve));
  return (field = 'inherited') =>
    records.complete(inputs, store, () => {}).snapshots[field];
}

it.each([
  [['shop'], UIDS],
  [['lab'], []],
  [['shop', 'lab'], []],
  [[], []],
])('a recreated app of %j inherits %j', async (present, expected) => {
  await see(first, ['shop']);
  expect((await see(recreated, present))()).toEqual(expected);
});

it('reports an app without an owner only once it has one', async () => {
  const own = withSnapshots(loadFixture('web-two-identities'));
  const store = { get: () => true, find: () => {}, contentsIn: () => [] };
  const onChange = jest.fn();
  const load = jest.fn(async () => {});
  const records = new SnapshotOwners({
    knex,
    clock,
    logger: mockServices.logger.mock(),
    owners: { load, of: () => owners },
  });
  owners = [];
  records.complete(own, store, onChange);
  while (load.mock.calls.length < 3 && onChange.mock.calls.length === 0) {
    await knex('snapshot_owners');
    await clock.advance(60_000);
  }
  expect(onChange).not.toHaveBeenCalled();
  owners = ['shop'];
  await clock.advance(60_000);
  expect(onChange).toHaveBeenCalledTimes(1);
});

it('keeps the first owner that it knew, and follows a change of the present one at once', async () => {
  for (const each of [[], ['shop'], ['lab']]) await see(first, each);
  const inherited = await see(recreated, ['shop']);
  expect(inherited()).toEqual(UIDS);
  owners = ['lab'];
  expect(inherited()).toEqual([]);
});

it('forgets deleted snapshots', async () => {
  await see(first, ['shop']);
  await clock.advance(25 * 3_600_000);
  await see(recreated, ['shop'], uid => uid === UIDS[0]);
  expect(await knex('snapshot_owners').pluck('uid')).toEqual([UIDS[0]]);
});

describe('a retained snapshot', () => {
  const { namespace } = first.ref;
  const original = {
    name: 'original',
    uid: 'original',
    creationTimestamp: '2020-01-01T00:00:00Z',
    driver: 'csi.example.com',
    handle: 'handle',
    snapshot: { namespace, name: items[0].name, uid: UIDS[0] },
    isRetained: true,
    isReady: true,
  };
  const copy = {
    ...original,
    name: 'copy',
    snapshot: { ...original.snapshot, uid: 'import' },
    isPreProvisioned: true,
  };
  const imported = {
    ...items[0],
    uid: 'import',
    appUid: 'second',
    importedFrom: 'copy',
    isBound: true,
  };
  const having = (...snapshots) => ({
    ...recreated,
    snapshots: { items: snapshots },
  });

  beforeEach(async () => {
    contents = [original];
    await see(first, ['shop']);
    await clock.advance(25 * 3_600_000);
  });

  it.each([
    ['by the same owner', ['shop'], {}, ['import']],
    ['by another owner', ['lab'], {}, []],
    ['with another handle', ['shop'], { handle: 'other' }, []],
    ['with another driver', ['shop'], { driver: 'other' }, []],
    [
      'from a content of another snapshot',
      ['shop'],
      { snapshot: original.snapshot },
      [],
    ],
  ])('is imported %s', async (_, present, change, expected) => {
    contents = [{ ...copy, ...change }];
    // The first pass forgets the deleted snapshots, and must not record the import.
    await see(having(imported), present, () => false);
    expect((await see(having(imported), present))()).toEqual(expected);
    expect(await knex('snapshot_owners').pluck('uid')).toEqual([
      expect.stringMatching(/^handle:[0-9a-f]{64}$/),
    ]);
  });

  it.each([
    [['shop'], ['import']],
    [['lab'], []],
  ])(
    'is imported into another cluster by %j, whatever a later record claims',
    async (present, expected) => {
      const ref = cluster => ({ ...first.ref, cluster });
      await see({ ...first, ref: ref('forged') }, ['lab']);
      contents = [copy];
      const moved = { ...having(imported), ref: ref('new') };
      expect((await see(moved, present))()).toEqual(expected);
    },
  );

  it.each([
    [['shop'], [expect.objectContaining({ claim: 'www-web-0', set: 'first' })]],
    [['lab'], undefined],
    [['shop', 'lab'], undefined],
  ])(
    'is shown to a recreated app of %j only if they owned it',
    async (present, expected) => {
      expect((await see(having(), present))('retained')).toEqual(expected);
    },
  );
});
