import { mockServices } from '@backstage/backend-test-utils';
import { assessWithClock, nextClaimRecord } from '@stateful-apps/engine/status';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { KnownApps } from '../deletedApps/KnownApps';
import { eventually } from '../gateway/__testUtils__/gatewayUtils';
import { openDatabase } from '../lib/database/openDatabase';
import { ClaimRecords } from '../records/ClaimRecords';
import { DatabaseHistoryStore } from '../records/DatabaseHistoryStore';
import { emptyDatabases } from './__testUtils__/emptyDatabases';
import {
  loadSnapshot,
  readSnapshot,
  seeSnapshots,
} from './__testUtils__/snapshot';

const databases = emptyDatabases();

jest.setTimeout(115_000);

const FORMATS = [
  { format: 2, tables: 16 },
  { format: 3, tables: 19 },
  { format: 4, tables: 20 },
  { format: 5, tables: 21 },
  { format: 6, tables: 24 },
  { format: 7, tables: 25 },
  { format: 8, tables: 25 },
];

it.each(
  databases
    .eachSupportedId()
    .flatMap(([id]) => FORMATS.map(it => ({ id, ...it }))),
)(
  'keeps every value of a format $format database through the later migrations, in $id',
  async ({ id, format, tables }) => {
    const knex = await databases.init(id);
    const recording = readSnapshot(format);
    await loadSnapshot(knex, recording);
    const dump = () =>
      Promise.all(
        Object.entries(recording.tables)
          .filter(([, rows]) => rows.length > 0)
          .map(([table, [row]]) =>
            knex(table).select(Object.keys(row)).orderBy(Object.keys(row)),
          ),
      );
    const before = await dump();
    expect(before).toHaveLength(tables);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    // An upgrade can add a row, such as the marker of its digest.
    expect(await dump()).toEqual(before.map(it => expect.arrayContaining(it)));
  },
);

it.each(databases.eachSupportedId())(
  'gives the VolumeSnapshots of a format 4 database only to their recorded owner, in %s',
  async id => {
    const knex = await databases.init(id);
    await loadSnapshot(knex, readSnapshot(4));
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    const app = withSnapshots(loadFixture('web-two-identities'));
    const recreated = {
      ...app,
      statefulSet: { ...app.statefulSet, uid: 'second' },
    };
    expect(await seeSnapshots(knex, recreated, ['group:default/lab'])).toEqual(
      [],
    );
    expect(await seeSnapshots(knex, recreated, ['group:default/shop'])).toEqual(
      app.snapshots.items.map(it => it.uid),
    );
  },
);

it.each(databases.eachSupportedId())(
  'notices that the PVCs in a format 5 database were replaced, in %s',
  async id => {
    const knex = await databases.init(id);
    const recording = readSnapshot(5);
    await loadSnapshot(knex, recording);
    await openDatabase(mockServices.database({ knex, migrations: {} }));
    const records = await ClaimRecords.load({
      knex,
      clock: new ManualClock(),
      logger: mockServices.logger.mock(),
    });
    const [{ record, deleted: _, ...ref }] = recording.tables.claim_records;
    const recreated = { ...loadFixture('web-two-identities'), ref };
    const { view, context } = assessWithClock(
      { ...recreated, ...records.of(ref) },
      0,
    );
    records.put(ref, nextClaimRecord(context, false)!, () => {});
    expect(view.verdict.reason).toBe('VolumeLost');
    expect(
      records
        .of(ref)
        .claimRecord!.claims.map(it => it.spans!.map(span => span.claimUid)),
    ).toEqual(
      JSON.parse(record).claims.map(({ uid }, index) => [
        uid,
        recreated.claims[index].uid,
      ]),
    );
    await eventually(
      async () => (await knex('claim_records').first()).record !== record,
      'the new record in the database',
    );
  },
);

it.each(databases.eachSupportedId())(
  'remembers the deleted app, the lost majority and the open incident of a format 6 database, in %s',
  async id => {
    const knex = await databases.init(id);
    const recording = readSnapshot(6);
    await loadSnapshot(knex, recording);
    await openDatabase(mockServices.database({ knex, migrations: {} }));

    const logger = mockServices.logger.mock();
    const apps = await KnownApps.load({ knex, logger, store: { get() {} } });
    expect(apps.deleted()).toMatchObject([
      {
        ref: { name: 'gone' },
        last: { owners: ['user:default/shop'] },
        isSettled: true,
      },
    ]);

    const [{ cluster, set_uid: uid }] = recording.tables.member_records;
    const history = await new DatabaseHistoryStore(knex).load(cluster, uid);
    expect(history.memberRecord.lost).toMatchObject({ emptied: [0, 1, 2] });

    expect(await knex('incident_recipients').pluck('recipient')).toEqual([
      'group:default/shop',
    ]);
  },
);
