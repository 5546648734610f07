import { mockServices } from '@backstage/backend-test-utils';
import { openFileDatabase } from '../__testUtils__/openFileDatabase';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseRepairJournal } from '../operations/journal/DatabaseRepairJournal';
import { ActivityService } from './ActivityService';

const ref = name => ({ cluster: 'a', namespace: 'b', name });
let database;

beforeAll(async () => {
  database = await openFileDatabase();
  await openDatabase(mockServices.database({ knex: database.knex }));
  const journal = new DatabaseRepairJournal(database.knex);
  // Oldest first: the name, and the UID of its StatefulSet.
  const runs = [
    ['mine', 'earlier'],
    ['mine', 'mine'],
    ...Array(5).fill(['other', 'other']),
    ['deleted', 'deleted'],
    ['mine', 'mine'],
  ];
  for (const [at, [name, setUid]] of runs.entries())
    await journal.add({
      id: `${setUid}-${at}`,
      ref: ref(name),
      setUid,
      request: { repair: 'scale', replicas: 1 },
      plan: { steps: [] },
      steps: [],
      state: 'done',
      approvedBy: 'user:default/guest',
      reason: 'Less load',
      approvedAt: `2026-01-01T00:00:0${at}Z`,
      isCancelled: false,
    });
});
afterAll(() => database.close());

async function pages(mayRead, query) {
  const service = new ActivityService({
    knex: database.knex,
    store: {
      get: ({ name }) =>
        name === 'deleted'
          ? undefined
          : { statefulSet: { uid: name, annotations: {} } },
    },
    owners: {
      load: async () => {},
      of: record => (record ? [record.statefulSet.uid] : []),
    },
  });
  const found = [];
  let cursor;
  do {
    const page = await service.list({ ...query, cursor }, mayRead);
    found.push(page.items.map(it => it.id));
    cursor = page.nextCursor;
  } while (cursor);
  return found;
}

it('pages through all runs, also of deleted apps', async () => {
  const found = await pages(() => true, { limit: 4 });
  expect(found.map(it => it.length)).toEqual([4, 4, 1]);
  expect(found[0]).toEqual(['mine-8', 'deleted-7', 'other-6', 'other-5']);
  expect(await pages(() => true, { limit: 4, cluster: 'c' })).toEqual([[]]);
});

it('reads no further runs of the apps that an owner cannot read', async () => {
  const read = [];
  const listen = (rows, { sql }) =>
    sql.includes('set_uid') && read.push(...rows);
  database.knex.on('query-response', listen);
  const found = await pages(it => it.owners.includes('mine'), { limit: 2 });
  database.knex.off('query-response', listen);
  expect(found).toEqual([['mine-8', 'mine-1']]);
  expect(read.filter(it => it.name === 'other')).toHaveLength(1);
});

it('shows an owner no run of a deleted app or of a predecessor', async () => {
  expect(
    await pages(({ owners }) => owners.some(it => it !== 'other'), {
      limit: 1,
    }),
  ).toEqual([['mine-8'], ['mine-1']]);
});
