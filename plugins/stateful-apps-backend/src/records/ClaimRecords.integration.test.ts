import { mockServices, TestDatabases } from '@backstage/backend-test-utils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { openDatabase } from '../lib/database/openDatabase';
import { ClaimRecords } from './ClaimRecords';

jest.setTimeout(60_000);

const MINUTE = 60_000;
const ref = { cluster: 'one', namespace: 'course', name: 'db' };
const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
let knex;
let clock;
let logger;
let records;

const load = () => ClaimRecords.load({ knex, clock, logger });
const stored = text =>
  eventually(
    async () => JSON.stringify(await knex('claim_records')).includes(text),
    `${text} in the database`,
  );

const recordOf = (uid, state = 'ended') => ({
  setUid: uid,
  source: '',
  claims: [
    { name: 'data-db-0', uid: `${uid}-pvc`, setUid: uid, loss: { state } },
  ],
});

/** Stores a new StatefulSet with a new PVC. */
function observe(uid, requeue = () => {}) {
  records.put(ref, recordOf(uid), requeue);
}

beforeEach(async () => {
  knex = await openDatabase(
    mockServices.database({
      knex: await databases.init('SQLITE_3'),
      migrations: { skip: false },
    }),
  );
  clock = new ManualClock();
  logger = mockServices.logger.mock();
  records = await load();
  observe('first');
  await stored('first');
});

it('remembers a record across a restart', async () => {
  await clock.advance(600 * MINUTE);
  records = await load();
  observe('second');
  await stored('second');
  expect((await load()).of(ref)).toEqual({
    claimRecord: recordOf('second'),
    deletedClaims: [],
  });
});

it('deletes a record an hour after its app', async () => {
  let isGone = false;
  records.start(() => isGone);
  await clock.advance(70 * MINUTE);
  isGone = true;
  await clock.advance(60 * MINUTE);
  await stored('goneAt');
  await clock.advance(2 * MINUTE);
  await stored('[]');
  expect(records.of(ref)).toEqual({});
});

it('keeps an open loss after its app is deleted', async () => {
  records.put(ref, recordOf('lost', 'open'), () => {});
  records.start(() => true);
  await clock.advance(200 * MINUTE);
  await stored('goneAt');
  expect(records.of(ref).claimRecord).toBeDefined();
});

it('learns of a PVC that another backend replica deleted', async () => {
  await (await load()).exempt(ref, 'first-pvc');
  await new Promise(resolve => observe('second', resolve));
  expect([records, await load()].map(it => it.of(ref).deletedClaims)).toEqual([
    ['first-pvc'],
    ['first-pvc'],
  ]);
});

it('saves again after an outage of the database', async () => {
  records.start(() => false);
  await knex.schema.renameTable('claim_records', 'away');
  observe('second');
  await eventually(() => logger.warn.mock.calls.length > 0, 'a warning');
  await knex.schema.renameTable('away', 'claim_records');
  await clock.advance(MINUTE);
  await stored('second');
  expect(logger.warn).toHaveBeenCalledTimes(1);
});

it('discards a damaged record', async () => {
  await knex('claim_records').update({ record: '{' });
  expect((await load()).of(ref)).toEqual({});
  await stored('[]');
});
