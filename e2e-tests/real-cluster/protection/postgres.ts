import assert from 'node:assert/strict';
import { scheduleNightly } from '../../app/support/scheduleNightly';
import { onAppPage } from '../backend/browser';
import { OwnedApp } from '../disasters/OwnedApp';
import { deploy, sql } from '../disasters/postgres';
import { eventually } from '../settle';
import { assertNoPort, deleteCopy, followRecipe, openCopy } from './recipe';

/** Commits a row every 20 ms, until the table is dropped. */
const WRITER =
  'do $$ begin loop insert into orders default values; commit; perform pg_sleep(0.02); end loop; end $$';

/** PostgreSQL under writes gets a schedule, loses a partitioned table, and gets it back from a copy. */
export async function tableBroughtBack(app: OwnedApp): Promise<void> {
  const rows = async () =>
    Number(await sql(app, 'select count(*) from orders'));
  const podUid = () =>
    app.kubectl('get', 'pod/postgres-0', '-o=jsonpath={.metadata.uid}');
  let acknowledged = 0;
  let snapshot = '';
  await app.step('it is unprotected under writes', async () => {
    await deploy(app);
    await sql(
      app,
      'create table orders (id serial primary key) partition by hash (id); create table even partition of orders for values with (modulus 2, remainder 0); create table "Odd rows" partition of orders for values with (modulus 2, remainder 1)',
    );
    const inBackground = 'psql -U postgres -c "$0" > /dev/null 2>&1 &';
    await app.kubectl(
      'exec',
      'postgres-0',
      '--',
      'sh',
      '-c',
      inBackground,
      WRITER,
    );
    await eventually(60_000, async () => {
      acknowledged = await rows();
      assert(acknowledged >= 50, `The writer has ${acknowledged} rows.`);
      const { protection } = await app.view();
      assert.equal(protection?.state, 'unprotected', protection?.reason);
    });
  });
  await app.step('a schedule from the dialog makes it protected', async () => {
    const { checkout } = app.run;
    await onAppPage(
      { checkout, api: app.backend.api },
      app.ref,
      scheduleNightly,
    );
    snapshot = await eventually(
      150_000,
      async () => {
        const { protection, snapshots } = await app.view();
        assert.equal(protection?.state, 'protected', protection?.reason);
        return snapshots?.items[0]?.set ?? assert.fail('No set is listed.');
      },
      2_000,
    );
    assert.match(snapshot, /^auto-/);
    assert((await rows()) > acknowledged, 'The writer has stopped.');
  });
  await app.step('a dropped table returns from a copy', async () => {
    const before = await podUid();
    await sql(app, 'drop table orders');
    await openCopy(app, snapshot);
    await followRecipe(app, 'PostgreSQL: bring back a dropped table', {
      'data-directory': '/var/lib/postgresql/data/pgdata',
      'primary-pod': 'postgres-0',
      user: 'postgres',
      database: 'postgres',
      table: 'orders',
    });
    await assertNoPort(app);
    const restored = await rows();
    assert(restored >= acknowledged, `${restored} of ${acknowledged} rows.`);
    assert.equal(await sql(app, 'select max(id) from orders'), `${restored}`);
    assert.equal(await podUid(), before);
    return `${restored} rows, without gaps`;
  });
  await app.step('the deleted copy leaves nothing', () => deleteCopy(app));
}
