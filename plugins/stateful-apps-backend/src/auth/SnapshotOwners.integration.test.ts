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
beforeAll(async () => {
  database = await openFileDatabase();
  knex = await openDatabase(
    mockServices.database({ knex: database.knex, migrations: {} }),
  );
});
beforeEach(async () => {
  clock = new ManualClock();
  await knex('snapshot_owners').delete();
});
afterAll(() => database.close());

/** A new backend sees the app with these owners. Returns a function that reads what it inherits. */
async function see(inputs, present, store = { get: () => ({}) }) {
  owners = present;
  const records = new SnapshotOwners({
    knex,
    clock,
    logger: mockServices.logger.mock(),
    owners: { load: async () => {}, of: () => owners },
  });
  await new Promise(resolve => records.complete(inputs, store, resolve));
  return () => records.complete(inputs, store, () => {}).snapshots.inherited;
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
  await see(recreated, ['shop'], { get: (_, uid) => uid === UIDS[0] });
  expect(await knex('snapshot_owners').pluck('uid')).toEqual([UIDS[0]]);
});
