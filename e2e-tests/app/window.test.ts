import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

// These leave their apps scheduled, so this file sorts last in its project. They
// require an nginx that had no schedule, because its next set would have to wait.
test.setTimeout(600_000);

test.use({ viewport: { width: 1280, height: 800 } });

const WHOLE = { ratio: 1 };
const SETTLED = { timeout: 180_000 };

test('a Protected Consul shows its whole board', async ({ open, page }) => {
  await ClusterApi.create().setSchedule('course', 'consul-persistent', '6h');
  await open('/catalog/default/component/consul-persistent/stateful');
  const board = new AppBoard(page, 'consul-persistent');
  await expect(board.protection).toContainText(/^Protected/, SETTLED);
  await expect(board.state('Healthy')).toBeVisible();
  await expect(board.table).toBeInViewport(WHOLE);
});

test('the board of an nginx stays in view with 20 PVCs, with 2, and after a loss', async ({
  open,
  page,
  expectAccessible,
}) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'web');
  const healthyWith = (replicas: number) =>
    expect(board.root.last()).toContainText(
      `${replicas} of ${replicas} replicas are ready`,
      SETTLED,
    );
  const topOfBoard = async () => {
    await expect(board.protection).toContainText(/^Protected/, SETTLED);
    return (await board.table.boundingBox())!.y;
  };
  await cluster.scale('course', 'web', 20);
  await open('/catalog/default/component/web/stateful');
  await healthyWith(20);
  await cluster.setSchedule('course', 'web', '0 3 * * *');
  const top = await topOfBoard();
  await cluster.scale('course', 'web', 2);
  await healthyWith(2);
  expect(await topOfBoard()).toBe(top);
  await expect(board.table).toBeInViewport(WHOLE);

  await test.step("the Tab key reaches a restore point's actions", async () => {
    await board.tab('Protection').click();
    const rows = page
      .getByRole('table', { name: 'Restore points' })
      .locator('tbody tr');
    await rows.first().getByRole('button').first().press('Enter');
    for (const row of [rows.nth(0), rows.nth(1)]) {
      for (const name of [/^Restore/, /^More actions/]) {
        await page.keyboard.press('Tab');
        await expect(row.getByRole('button', { name })).toBeFocused();
      }
    }
    await expectAccessible('article');
    await board.tab('Overview').click();
  });

  await test.step('a lost volume', async () => {
    await cluster.loseVolume('course', 'www-web-0', 'web-0');
    await expect(board.cell('Volumes', 0)).toContainText(
      'Earlier data lost',
      SETTLED,
    );
    await expect(board.reason('VolumeLost')).toBeVisible(SETTLED);
    await page.reload();
    await expect(
      page.getByRole('button', { name: /^Restore web-0 to \d/ }),
    ).toBeInViewport(WHOLE);
    await expect(board.row('Volumes')).toBeInViewport(WHOLE);
    await expectAccessible();
    await page.getByRole('button', { name: 'Accept the loss' }).click();
    await page.getByRole('button', { name: 'Continue without' }).click();
    await expect(board.state('Healthy')).toBeVisible(SETTLED);
  });
});
