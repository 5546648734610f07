import { AppBoard } from './support/AppBoard';
import { expect, test } from './support/test';

const apps = ['course/consul', 'course/consul-persistent', 'course/web'];

test('the fleet lists every app with its state, and each leads to its board @main', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/stateful-apps');
  const table = page.getByRole('table', { name: 'Stateful apps' });
  for (const app of apps) {
    await expect(
      table
        .getByRole('row')
        .filter({ hasText: app.split('/')[1] })
        .first(),
    ).toBeVisible();
  }
  await expect(page.getByText(/3 of 3 apps/)).toBeVisible();
  await expectAccessible();
  await picture('fleet');
});

test('filters are kept in the URL and survive a reload', async ({
  open,
  page,
}) => {
  await open('/stateful-apps');
  const rows = page
    .getByRole('table', { name: 'Stateful apps' })
    .locator('tbody')
    .getByRole('row');
  await expect(rows).toHaveCount(3);
  await page.getByRole('textbox', { name: 'Search' }).fill('persistent');
  await expect(rows).toHaveCount(1);
  await expect(page).toHaveURL(/[?&]\w+=persistent/);
  await page.reload();
  await expect(rows).toHaveCount(1);
  await expect(rows).toContainText('consul-persistent');
  await page.getByRole('textbox', { name: 'Search' }).fill('');
  await expect(rows).toHaveCount(3);
});

test('columns sort the fleet, and the risk filters narrow it', async ({
  open,
  page,
  expectAccessible,
}) => {
  await open('/stateful-apps');
  const table = page.getByRole('table', { name: 'Stateful apps' });
  const names = table.getByRole('rowheader');
  const byName = table.getByRole('button', { name: 'App', exact: true });
  await byName.press('Enter');
  await expect(names).toHaveText(['consul', 'consul-persistent', 'web']);
  await page.keyboard.press('Enter');
  await expect(names).toHaveText(['web', 'consul-persistent', 'consul']);
  await page.reload();
  await expect(names).toHaveText(['web', 'consul-persistent', 'consul']);
  for (const [name, parameter, filter = parameter] of [
    ['Data at risk', 'dataAtRisk', 'singleCopy'],
    ['No recent backup', 'noRecentBackup'],
  ]) {
    const answered = page.waitForResponse(
      new RegExp(`/apps\\?.*${filter}=true`),
    );
    await page.getByRole('checkbox', { name }).click();
    const { items } = await (await answered).json();
    await expect(names).toHaveText(items.map(({ id }) => id.split('/')[2]));
    await expect(page).toHaveURL(new RegExp(`${parameter}=true`));
  }
  await expectAccessible();
});

test('a kind can be chosen from a link', async ({ open, page }) => {
  await open('/stateful-apps?kind=web');
  const rows = page
    .getByRole('table', { name: 'Stateful apps' })
    .locator('tbody')
    .getByRole('row');
  await expect(rows).toHaveCount(1);
  await expect(rows).toContainText('web');
});

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in ${colorScheme} colours`, () => {
    test.use({ colorScheme });

    test('an app has a page of its own, with its board and its entity', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await open('/stateful-apps/practice/course/web');
      await expect(new AppBoard(page, 'web').cell('Page', 0)).toContainText(
        'HTTP 200',
      );
      await expect(
        page.getByRole('link', { name: 'Web', exact: true }),
      ).toHaveAttribute('href', /\/component\/web$/);
      await expectAccessible();
    });
  });
}
