import {
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { EXPANDABLE } from '../cluster/prerequisites';
import { RESTORE } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { onPrimary, patroniManifest } from '../nodes/patroni';
import { capture, visit } from '../protection/pages';
import { eventually } from '../settle';

const ROWS = 'select count(*) from orders';

const healthy = (app: OwnedApp) =>
  eventually(
    300_000,
    async () => {
      const { verdict, loss } = await app.view();
      assert.deepEqual(
        [verdict.reason, loss],
        ['Healthy', undefined],
        verdict.sentence,
      );
    },
    2_000,
  );

/** Runs a restore to its end, and meanwhile every command that changes Patroni and that a status shows. */
export async function restoreFollowingStatus(
  app: OwnedApp,
  request: RepairRequest,
): Promise<string[]> {
  const id = await app.start(request);
  const followed: string[] = [];
  const { state, why } = await eventually(
    720_000,
    async () => {
      const { verdict, identities } = await app.view();
      for (const { next } of [verdict, ...identities]) {
        assert.doesNotMatch(next?.sentence ?? '', /scale up again/);
        const [, verb] =
          /patronictl (failover|reinit)/.exec(next?.command ?? '') ?? [];
        if (!verb) continue;
        // Without a terminal, nobody can answer its prompt.
        await app.run.kubectl.script(
          `${next!.command!.replace(' -it', '')} --force`,
          120_000,
        );
        followed.push(verb);
        break;
      }
      const run = (await app.backend.api.get(
        `${appPath(app.ref)}/repairs/${id}`,
      )) as RepairRun;
      assert.notEqual(run.state, 'running', run.why);
      return run;
    },
    10_000,
  );
  assert.equal(state, 'done', why);
  return followed;
}

/** Each member has these rows, and the primary takes a write. */
async function assertRows(app: OwnedApp, rows: number): Promise<void> {
  await healthy(app);
  await onPrimary(app, 'create table probe (); drop table probe');
  for (const { name } of (await app.view()).identities)
    await eventually(
      60_000,
      async () =>
        assert.equal(
          await app.kubectl(
            'exec',
            name,
            '--',
            'psql',
            '-h',
            'localhost',
            '-U',
            'postgres',
            '-tAc',
            ROWS,
          ),
          `${rows}`,
          name,
        ),
      2_000,
    );
}

/** Patroni gets a set, is scaled, and then loses half of its rows to a migration. */
function migrated(app: OwnedApp, from: number, to: number): Promise<void> {
  return app.step(`a set at ${from} replicas, and then ${to}`, async () => {
    await app.apply(
      await patroniManifest(app, {
        replicas: from,
        storageClassName: EXPANDABLE,
      }),
    );
    await healthy(app);
    await onPrimary(
      app,
      'create table orders as select generate_series(1, 1000) n',
    );
    await assertRows(app, 1000);
    await app.operate({ repair: 'snapshot-volumes', name: RESTORE.snapshot });
    await onPrimary(app, 'delete from orders where n > 500');
    // Patroni promotes no replica that is this far behind its last primary.
    await onPrimary(
      app,
      'create table later as select generate_series(1, 100000)',
    );
    await app.operate({ repair: 'scale', replicas: to });
    await assertRows(app, 500);
  });
}

function restored(app: OwnedApp, note: RegExp): Promise<void> {
  return app.step('the restored rows are on a writable primary', async () => {
    assert.match((await app.plan(RESTORE)).notes?.join(' ') ?? '', note);
    const followed = await restoreFollowingStatus(app, RESTORE);
    await assertRows(app, 1000);
    await eventually(30_000, async () =>
      assert.equal((await app.view()).protection?.lastRestore?.kind, 'restore'),
    );
    return `followed: ${followed.join(', ') || 'nothing'}`;
  });
}

export async function scaledDown(app: OwnedApp): Promise<void> {
  await migrated(app, 3, 2);
  await restored(app, /PVC data-db-2 is from before this restore/);
  await app.step(
    'a scale-up with kubectl brings no migration back',
    async () => {
      await app.kubectl('scale', 'statefulset/db', '--replicas=3');
      await app.ready();
      await assertRows(app, 1000);
    },
  );
}

export async function scaledUp(app: OwnedApp): Promise<void> {
  const volumesShow = (button: string, name: string) =>
    visit(app, async page => {
      await page.getByRole('tab', { name: 'Volumes' }).click();
      await page.getByRole('button', { name: button }).waitFor();
      await capture(app, page, name);
    });
  await migrated(app, 2, 3);
  await restored(app, /no snapshot of db-2, which stays stopped/);
  await app.step('the undo brings the migration back', async () => {
    await volumesShow('Undo all', 'volumes-after-restore');
    const { identities, leftoverClaims } = await app.view();
    assert.deepEqual([identities.length, leftoverClaims.length], [3, 3]);
    const snapshot = leftoverClaims[0].replacedIn!;
    await restoreFollowingStatus(app, { ...RESTORE, snapshot });
    await assertRows(app, 500);
    await app.assertNoTrace();
    await volumesShow('Redo all', 'volumes-after-undo');
  });
}
