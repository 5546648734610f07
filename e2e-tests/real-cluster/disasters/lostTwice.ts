import assert from 'node:assert/strict';
import { OwnedApp } from './OwnedApp';
import { saved, sql } from './postgres';
import { reported, unreported } from './reported';

/** PostgreSQL loses its PVC twice, with a set of the empty volume in between. */
export async function lostTwice(app: OwnedApp): Promise<void> {
  const lose = async () => {
    await app.kubectl('delete', 'pvc/data-postgres-0', 'pod/postgres-0');
    await assertEmpty(app);
    return reported(app, 'VolumeLost');
  };
  await saved(app);
  await app.step('the empty volume gets a set', async () => {
    await lose();
    await app.operate({ repair: 'snapshot-volumes', name: 'empty' });
  });
  await app.step('the offered restore brings the rows back', async () => {
    const { verdict, snapshots } = await lose();
    assert.deepEqual(
      snapshots?.items.map(it => [it.set === 'empty', it.isAfterLoss]),
      [
        [true, true],
        [false, undefined],
      ],
    );
    await app.operate(
      verdict.next?.requests?.[0] ?? assert.fail(verdict.sentence),
    );
    assert.equal(await sql(app, 'select count(*) from orders'), '1000');
    await unreported(app);
  });
  await app.step('its undo is a loss again', async () => {
    const { leftoverClaims } = await app.view();
    const snapshot = leftoverClaims[0].replacedIn!;
    await app.operate({ repair: 'restore-volumes', snapshot });
    await assertEmpty(app);
    return (await reported(app, 'VolumeLost')).verdict.sentence;
  });
}

export async function assertEmpty(app: OwnedApp): Promise<void> {
  await app.ready();
  assert.equal(await sql(app, "select to_regclass('orders') is null"), 't');
}
