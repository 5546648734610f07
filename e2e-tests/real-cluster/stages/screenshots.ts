import { Locator, Page } from '@playwright/test';
import { offerVolumeOperations } from '@stateful-apps/backstage-plugin-common/internal';
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { AppBoard } from '../../app/support/AppBoard';
import { chartsFilled } from '../../app/support/chartsFilled';
import { onAppPage } from '../backend/browser';
import { playAsOwner } from '../disasters/disastersSurvived';
import { OwnedApp } from '../disasters/OwnedApp';
import { saved } from '../disasters/postgres';
import { deployPatroni } from '../nodes/patroni';
import { withSnapshotClass } from '../protection/snapshotClass';
import { Run } from '../Run';
import { eventually } from '../settle';

/** Saves the part of the app's page that `show` returns. */
function picture(
  app: OwnedApp,
  file: string,
  show: (board: AppBoard, page: Page) => Promise<Locator>,
): Promise<void> {
  const { checkout } = app.run;
  return app.step(file, () =>
    onAppPage({ checkout, api: app.backend.api }, app.ref, async page => {
      const board = new AppBoard(page, app.ref.name);
      await board.state('Healthy').or(board.state('Pods ready')).waitFor();
      page.setDefaultTimeout(60_000);
      const part = await show(board, page);
      // The page around the board is an article too.
      await part.last().screenshot({
        path: join(checkout, 'docs', 'images', file),
        animations: 'disabled',
      });
    }),
  );
}

async function patroni(app: OwnedApp): Promise<void> {
  await app.step('three members start', () => deployPatroni(app));
  await picture(app, 'patroni.png', async (board, page) => {
    await board.row('Role').getByText('primary').waitFor();
    await chartsFilled(page);
    return board.root;
  });
}

async function postgres(app: OwnedApp): Promise<void> {
  await saved(app);
  await app.step('the snapshot is restored', async () => {
    const offers = offerVolumeOperations(await app.view());
    await app.operate(offers.find(it => it.repair === 'restore-volumes')!);
  });
  await app.step('a schedule protects it', async () => {
    const request = { repair: 'set-schedule', schedule: '0 3 * * *' } as const;
    await app.reached(await app.start(request));
    await eventually(
      240_000,
      async () => {
        const { protection } = await app.view();
        assert.equal(protection?.state, 'protected', protection?.reason);
      },
      3_000,
    );
  });
  await picture(app, 'snapshots.png', async (board, page) => {
    await board.tab('Protection').press('Enter');
    await page.getByRole('table', { name: 'Restore points' }).waitFor();
    return board.root;
  });
  await picture(app, 'risks.png', async (_, page) => {
    await page.goto(`${new URL(page.url()).pathname}?repair=scale&replicas=2`);
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Accept each risk to continue').waitFor();
    return dialog;
  });
}

/** Renews the manual's images of apps that the practice cluster cannot run. */
export function screenshotsTaken(run: Run): Promise<void> {
  // The tab warns of an owner that the catalog lacks.
  const org = {
    type: 'file',
    target: join(run.checkout, 'examples', 'org.yaml'),
    rules: [{ allow: ['User', 'Group'] }],
  };
  return withSnapshotClass(run, 'cluster', () =>
    playAsOwner(
      run,
      [{ billing: patroni, orders: postgres }],
      [
        {
          catalog: { locations: [org] },
          statefulApps: { snapshots: { enabled: true } },
        },
      ],
      // The images show the namespaces. The stage fails if one already exists.
      story => story,
    ),
  );
}
