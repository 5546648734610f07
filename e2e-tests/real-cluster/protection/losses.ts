import { ProtectionState } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { giveReason } from '../../app/support/consent';
import { OwnedApp } from '../disasters/OwnedApp';
import { deploy, restoreAfterNodeLoss, sql } from '../disasters/postgres';
import { failuresOf } from '../Run';
import { eventually } from '../settle';
import { capture, visit } from './pages';
import { withSnapshotClass } from './snapshotClass';

/** Starts PostgreSQL with rows under a schedule, and expects its answers for the four losses. */
function scheduled(
  app: OwnedApp,
  state: ProtectionState,
  answers: string,
): Promise<void> {
  return app.step(`a schedule gives ${state}: ${answers}`, async () => {
    // The catalog of these tests has no groups, so only a user can be notified.
    await deploy(app, 'user:default/guest');
    await sql(app, 'create table orders as select generate_series(1, 1000)');
    await app.operate({ repair: 'set-schedule', schedule: '24h' });
    await eventually(150_000, async () => {
      const { protection } = await app.view();
      assert.equal(protection?.state, state, protection?.reason);
      assert.equal(Object.values(protection.survives ?? {}).join(' '), answers);
    });
  });
}

/** PostgreSQL loses its PVC, and its owner follows the alert in a browser. */
export async function lossFollowed(app: OwnedApp): Promise<void> {
  const loseClaim = () =>
    app.kubectl('delete', 'pvc/data-postgres-0', 'pod/postgres-0');
  await scheduled(app, 'protected', 'yes yes no no');
  let title = '';
  await app.step('the owner is alerted within two minutes', async () => {
    await visit(app, async page => {
      await page.getByText('A copy survives').waitFor();
      await capture(app, page, 'protected');
    });
    const lostAt = Date.now();
    await loseClaim();
    title = await eventually(120_000, async () => {
      const { notifications } = (await app.backend.api.get(
        '/api/notifications?topic=verdict',
      )) as {
        notifications: Array<{
          payload: { title: string; description: string };
        }>;
      };
      const found = notifications.find(
        ({ payload }) =>
          payload.title.includes(app.ref.namespace) &&
          payload.description.includes('Data is lost'),
      );
      return found?.payload.title ?? assert.fail('No alert has arrived.');
    });
    const seconds = Math.round((Date.now() - lostAt) / 1000);
    assert(seconds <= 120, `It took ${seconds} s.`);
    assert.equal((await app.view()).protection?.state, 'failing');
    return `${seconds} s`;
  });
  await app.step('the alert leads to the rows', async () => {
    await visit(app, async page => {
      await page.goto('/stateful-apps');
      await page.getByText('Failing').first().waitFor();
      await capture(app, page, 'fleet');
      await page.goto('/notifications');
      const link = page.getByRole('link', { name: title });
      await link.waitFor();
      await capture(app, page, 'alert');
      await link.click();
      const restore = page.getByRole('button', { name: /^Restore/ }).first();
      await restore.waitFor();
      await capture(app, page, 'lost');
      await restore.click();
      const dialog = page.getByRole('dialog');
      await giveReason(dialog, app.ref.name, 'The PVC was deleted');
      for (const risk of await dialog.getByRole('checkbox').all())
        await risk.check();
      await dialog.getByLabel(/^Reason/).press('Enter');
      await page
        .getByRole('region', { name: 'Operation', exact: true })
        .getByText('Done.')
        .first()
        .waitFor();
    });
    await eventually(180_000, async () => {
      const { verdict, loss } = await app.view();
      assert.deepEqual([verdict.state, loss], ['healthy', undefined]);
    });
    assert.equal(await sql(app, 'select count(*) from orders'), '1000');
  });
  await app.step(
    'a snapshot from after a second loss does not end it',
    async () => {
      await loseClaim();
      await app.ready();
      const lost = await eventually(
        60_000,
        async () =>
          (await app.view()).loss ?? assert.fail('No loss is reported.'),
      );
      await app.operate({ repair: 'snapshot-volumes', name: 'empty' });
      await app.operate({ repair: 'restore-volumes', snapshot: 'empty' });
      await eventually(30_000, async () =>
        assert.deepEqual((await app.view()).loss, lost),
      );
    },
  );
  await app.step('that loss is accepted on the tab', async () => {
    await visit(app, async page => {
      await page.getByRole('tab', { name: 'Protection' }).click();
      await page.getByText('taken after the loss').first().waitFor();
      await capture(app, page, 'volumes-after-loss');
      await page.getByRole('button', { name: 'Accept the loss' }).click();
      const accept = page.getByRole('button', {
        name: 'Continue without the lost data',
      });
      await accept.waitFor();
      await capture(app, page, 'accept');
      await accept.click();
      await accept.waitFor({ state: 'detached' });
    });
    assert.equal((await app.view()).loss, undefined);
  });
}

/** The table says that the snapshots survive their node, and they do. */
export async function nodeSurvived(app: OwnedApp): Promise<void> {
  await scheduled(app, 'protected', 'yes yes no no');
  await restoreAfterNodeLoss(app);
}

/** The table says that the snapshots are lost with their node, and no copy opens without it. */
export function nodeNotSurvived(app: OwnedApp): Promise<void> {
  return withSnapshotClass(app.run, 'volume', async () => {
    await scheduled(app, 'local', 'no no no no');
    await app.step('the fleet says so', () =>
      visit(app, async page => {
        await page.goto('/stateful-apps');
        await page.getByText('Local only').first().waitFor();
        await capture(app, page, 'local');
      }),
    );
    await app.step('no other node can read the snapshot', async () => {
      const tool = failuresOf(app.run);
      const node = await app.kubectl(
        'get',
        'pod/postgres-0',
        '-o=jsonpath={.spec.nodeName}',
      );
      await tool.node(['stop', '--hard'], node);
      try {
        const { snapshots } = await eventually(180_000, async () => {
          const view = await app.view();
          assert.equal(view.verdict.state, 'needs-person');
          return view;
        });
        const { requests = [] } = (await app.view()).verdict.next ?? {};
        assert(requests.every(it => it.repair !== 'restore-volumes'));
        await app.start({
          repair: 'copy-snapshot',
          snapshot: snapshots!.items[0].set!,
        });
        return await eventually(120_000, async () => {
          const events = await app.kubectl(
            'get',
            'events',
            '--field-selector=reason=ProvisioningFailed',
            '-o=jsonpath={.items[*].message}',
          );
          return events || assert.fail('The copy has not failed yet.');
        });
      } finally {
        await tool.node(['start'], node);
      }
    });
  });
}
