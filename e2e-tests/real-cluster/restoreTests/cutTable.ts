import assert from 'node:assert/strict';
import { OwnedApp } from '../disasters/OwnedApp';
import { deploy, sql } from '../disasters/postgres';
import { eventually } from '../settle';
import {
  assertNothingLeft,
  assertState,
  ended,
  passedUnattended,
  PATIENCE_MS,
  schedule,
  startTest,
} from './tested';

const ROWS = 50_000;
/** Whole pages, so that PostgreSQL reads the rest without an error. */
const BYTES_LEFT = 80 * 8192;

/** The texts of the owner's alerts about the app's copies. */
async function alerts(app: OwnedApp): Promise<string[]> {
  const { notifications } = (await app.backend.api.get(
    '/api/notifications?topic=backup',
  )) as {
    notifications: Array<{ payload: { title: string; description: string } }>;
  };
  return notifications
    .map(({ payload }) => `${payload.title}: ${payload.description}`)
    .filter(it => it.includes(app.ref.namespace));
}

/** A live table's file is cut short, which PostgreSQL does not notice. */
export async function tableCutShort(app: OwnedApp): Promise<void> {
  const rows = async () =>
    Number(await sql(app, 'select count(*) from orders'));
  let sound = '';
  let named = '';
  await app.step('the sound copy passes', async () => {
    // The catalog of these tests has no groups, so only a user can be notified.
    await deploy(app, 'user:default/guest');
    await sql(app, `create table orders as select generate_series(1, ${ROWS})`);
    await sql(app, 'vacuum analyze orders');
    await sql(app, 'checkpoint');
    await schedule(app);
    const test = await passedUnattended(app);
    sound = test.copy;
    return test.reason;
  });
  await app.step('the next test after the cut fails', async () => {
    const file = await sql(app, "select pg_relation_filepath('orders')");
    await app.kubectl(
      ...['exec', 'postgres-0', '--', 'sh', '-ec'],
      `truncate -s ${BYTES_LEFT} "$PGDATA/$0"; sync -f "$PGDATA"`,
      file,
    );
    const left = await rows();
    assert(left < ROWS / 2, `The live table still has ${left} rows.`);
    await app.operate({ repair: 'snapshot-volumes', name: 'later' });
    const { id } = await eventually(PATIENCE_MS, () => startTest(app), 3_000);
    const test = await ended(app, it => it.id === id);
    await assertState(app, test, 'failed');
    assert.equal(`${test.copy} ${test.code}`, 'later Damaged');
    return `${left} rows are left. ${test.reason}`;
  });
  await app.step('a new set fails too', async () => {
    const test = await ended(app, it => it.trigger === 'retest');
    await assertState(app, test, 'failed');
    assert(![sound, 'later'].includes(test.copy), test.copy);
    await eventually(60_000, async () => {
      const { state, code } = (await app.view()).protection ?? {};
      assert.equal(`${state} ${code}`, 'failing TestFailed');
    });
  });
  await app.step('one alert names the copy that passed', () =>
    eventually(
      PATIENCE_MS,
      async () => {
        const all = await alerts(app);
        assert.equal(all.length, 1, all.join('\n'));
        named = /passed[^.]*?(auto-[\w-]+)/.exec(all[0])?.[1] ?? '';
        assert.equal(named, sound, all[0]);
        return all[0];
      },
      3_000,
    ),
  );
  await app.step('that copy has all rows', async () => {
    await app.operate({ repair: 'restore-volumes', snapshot: named });
    assert.equal(await rows(), ROWS);
    await assertNothingLeft(app);
  });
}
