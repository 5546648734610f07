import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

test.setTimeout(400_000);

/** Usage is sampled once a minute. */
const SAMPLED = { timeout: 120_000 };

test.afterAll(() => ClusterApi.create().fillVolume('course', 'www-web-1', 0));

test('a full volume is found on the fleet page, and expanded under its running pod', async ({
  open,
  page,
  expectAccessible,
}) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'web');
  const dialog = page.getByRole('dialog');
  const before = await cluster.getPod('course', 'web-1');
  await cluster.fillVolume('course', 'www-web-1', 100);

  await test.step('the fleet page sorts the app first', async () => {
    await open('/stateful-apps');
    await expect(page.getByRole('row').filter({ hasText: '100%' })).toBeVisible(
      SAMPLED,
    );
    await page.getByRole('button', { name: 'Fullest disk' }).click();
    await expect(page).toHaveURL(/sort=usage/);
    const first = page.getByRole('row').nth(1);
    await expect(first).toContainText('PVC www-web-1 is full');
    await first.getByRole('rowheader').getByRole('link').click();
  });

  await test.step('the status and the Volumes sub-tab name the PVC', async () => {
    await expect(board.reason('VolumeFull')).toBeVisible();
    await board.tab('Volumes').click();
    await expect(
      board.root.getByRole('row').filter({ hasText: 'www-web-1' }).first(),
    ).toContainText(/100 MiB of 100 MiB used\s*full/);
    await expectAccessible();
  });

  await test.step('the expansion makes the app healthy', async () => {
    await page.getByRole('button', { name: 'Expand volumes…' }).first().click();
    await dialog.getByLabel('New size').fill('300Mi');
    await dialog.getByLabel(/^Reason/).fill('The volume is full');
    await dialog.getByRole('button', { name: 'Expand volumes' }).click();
    await expect(dialog).toHaveCount(0);
    await expect(board.state('Healthy')).toBeVisible(SAMPLED);
    await board.tab('Volumes').click();
    await expect(board.root).toContainText('100 MiB of 300 MiB used', SAMPLED);
    const after = await cluster.getPod('course', 'web-1');
    expect(after.metadata.uid).toBe(before.metadata.uid);
  });
});
