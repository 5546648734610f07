import assert from 'node:assert/strict';
import { OwnedApp } from '../disasters/OwnedApp';
import { deploy, sql } from '../disasters/postgres';
import { Run } from '../Run';
import { eventually } from '../settle';

/** A PostgreSQL that follows `run.api`, which each deployment replaces. */
export function databaseIn(run: Run, story: string): OwnedApp {
  const backend = {
    get api() {
      return run.api;
    },
  };
  return new OwnedApp(run, backend as OwnedApp['backend'], story);
}

/** The names of the app's ready sets, oldest first. */
export async function setsOf(app: OwnedApp): Promise<string[]> {
  const { items = [] } = (await app.view()).snapshots ?? {};
  return items.flatMap(it => (it.state === 'ready' && it.set) || []).reverse();
}

/** Starts PostgreSQL with rows, a scheduled set and a manual one. */
export async function scheduleDatabase(app: OwnedApp): Promise<void> {
  await deploy(app);
  await sql(app, 'create table orders as select generate_series(1, 1000)');
  await app.operate({ repair: 'set-schedule', schedule: '24h' });
  await eventually(
    180_000,
    async () => assert.equal((await app.view()).protection?.state, 'protected'),
    2_000,
  );
  await app.operate({ repair: 'snapshot-volumes' });
  await eventually(60_000, async () =>
    assert.equal((await setsOf(app)).length, 2),
  );
}

/** Restores each set after dropping the table. */
export async function restoreSets(app: OwnedApp): Promise<string> {
  const sets = await setsOf(app);
  assert(sets.length >= 2, sets.join());
  for (const snapshot of sets) {
    await sql(app, 'drop table orders');
    await app.operate({ repair: 'restore-volumes', snapshot });
    assert.equal(await sql(app, 'select count(*) from orders'), '1000');
  }
  return sets.join(' and ');
}
