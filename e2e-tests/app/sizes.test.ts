import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

test.setTimeout(600_000);

test.afterAll(() => ClusterApi.create().scale('course', 'web', 2));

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
