import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

test.setTimeout(600_000);

test.afterAll(async () => {
  const cluster = ClusterApi.create();
  await cluster.scale('course', 'web', 2);
  await cluster.removeSchedule('course', 'web');
  await cluster.setSchedule('course', 'consul-persistent', null);
});

test('boards of one, twelve and twenty replicas', async ({
  open,
  page,
  expectAccessible,
}) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'web');
  // The sticky header would cover half a row at other scroll positions.
  const toTop = () =>
    board.table.evaluate(table => table.parentElement?.scrollTo(0, 0));
  await open('/catalog/default/component/web/stateful');
  await expect(board.identities()).toHaveCount(2);

  await test.step('one column', async () => {
    await cluster.scale('course', 'web', 1);
    await expect(board.identities()).toHaveText([/^web-0/], {
      timeout: 120_000,
    });
    await expect(board.cell('Pod', 0)).toContainText('Running, ready');
    await expectAccessible();
  });

  await test.step('twelve replicas are shown as rows', async () => {
    await cluster.scale('course', 'web', 12);
    await expect(board.table).toHaveAttribute('aria-rowcount', '13', {
      timeout: 120_000,
    });
    const last = board.table.getByRole('row', { name: /^web-11 / });
    await expect(async () => {
      await board.table.getByRole('row').last().scrollIntoViewIfNeeded();
      await expect(last).toContainText('Running, ready', { timeout: 2_000 });
    }).toPass({ timeout: 240_000 });
    await toTop();
    await expectAccessible();
  });

  await test.step('a keyboard walks its rows and sorts them', async () => {
    const head = (name: string) =>
      board.table.getByRole('button', { name, exact: true });
    await head('Replica').focus();
    // The rows start sorted by status.
    await page.keyboard.press('Enter');
    await page.keyboard.press('Enter');
    await expect(board.table.getByRole('rowheader').first()).toContainText(
      'web-11',
    );
    await page.keyboard.press('Enter');
    await expect(board.table.getByRole('rowheader').first()).toContainText(
      'web-0',
    );
    const source = (text: string) =>
      page.getByRole('tooltip').filter({ hasText: text });
    await board.table.locator('[data-fact][tabindex="0"]').focus();
    await page.keyboard.press('ArrowDown');
    await expect(source('Pod/web-')).not.toHaveCount(0);
    for (let step = 0; step < 60; step += 1) {
      await page.keyboard.press('ArrowDown');
    }
    await expect(source('Pod/web-11').last()).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('twenty', async () => {
    await cluster.scale('course', 'web', 20);
    await expect(board.table).toHaveAttribute('aria-rowcount', '21', {
      timeout: 120_000,
    });
    await toTop();
    await expectAccessible();
  });

  await test.step('and back to two columns', async () => {
    await cluster.scale('course', 'web', 2);
    await expect(board.identities()).toHaveText([/^web-0/, /^web-1/], {
      timeout: 240_000,
    });
    await expectAccessible();
  });
});

test.describe('on a laptop', () => {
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
});
