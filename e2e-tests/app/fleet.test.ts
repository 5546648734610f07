import { readFileSync } from 'node:fs';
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

test('a laptop shows at least ten apps, however long their texts are', async ({
  open,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const long = 'A text that is much too long for one line of its column.';
  await page.route(/\/api\/stateful-apps\/apps\?/, async route => {
    const list = await (await route.fetch()).json();
    const items = Array.from({ length: 12 }, (_, at) => ({
      ...list.items[at % list.items.length],
      id: `practice/a-namespace-with-a-long-name/an-app-with-a-long-name-${at}`,
      state: 'needs-person',
      sentence: long,
      since: list.asOf,
      protection: {
        state: 'unprotected',
        reason: long,
        isSchedulable: true,
        test: { state: 'readable', reason: long, testedAt: list.asOf },
      },
    }));
    await route.fulfill({ json: { ...list, items, total: items.length } });
  });
  await open('/stateful-apps');
  const rows = page
    .getByRole('table', { name: 'Stateful apps' })
    .locator('tbody tr');
  await expect(rows).toHaveCount(12);
  await expect(rows.nth(9)).toBeInViewport({ ratio: 0.99 });
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('a count of the protection is a filter, and leaves the others in view', async ({
  open,
  page,
}) => {
  await open('/stateful-apps');
  const count = page.getByRole('button', { name: /^Not protected \d+$/ });
  const total = Number((await count.innerText()).replace(/\D/g, ''));
  await count.click();
  await expect(page).toHaveURL(/protection=failing/);
  await expect(page.getByRole('rowheader')).toHaveCount(total);
  await expect(
    page.getByRole('button', { name: `Protected ${3 - total}`, exact: true }),
  ).toBeVisible();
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

test('columns sort the fleet, and the protection filter narrows it', async ({
  open,
  page,
  expectAccessible,
}) => {
  await open('/stateful-apps');
  const table = page.getByRole('table', { name: 'Stateful apps' });
  const names = table.getByRole('rowheader').getByRole('link');
  const byName = table.getByRole('button', { name: 'App', exact: true });
  await byName.press('Enter');
  await expect(names).toHaveText(['consul', 'consul-persistent', 'web']);
  await page.keyboard.press('Enter');
  await expect(names).toHaveText(['web', 'consul-persistent', 'consul']);
  await page.reload();
  await expect(names).toHaveText(['web', 'consul-persistent', 'consul']);
  await page.getByRole('button', { name: 'Filters', exact: true }).click();
  const answered = page.waitForResponse(/\/apps\?.*protection=unprotected/);
  await page.locator('#stateful-apps-protection').click();
  await page.getByRole('option', { name: 'Not protected' }).click();
  const { items } = await (await answered).json();
  await expect(page.getByRole('listbox')).toBeHidden();
  await expect(names).toHaveText(items.map(({ id }) => id.split('/')[2]));
  await expect(page).toHaveURL(/protection=failing/);
  await expect(
    table.getByRole('button', { name: 'Set a schedule' }),
  ).toHaveCount(items.length);
  await expectAccessible();
});

test('a link shows its filter, and the column that it sorts by', async ({
  open,
  page,
}) => {
  await open('/stateful-apps?kind=web&sort=namespace');
  const rows = page
    .getByRole('table', { name: 'Stateful apps' })
    .locator('tbody')
    .getByRole('row');
  await expect(rows).toHaveCount(1);
  await expect(rows).toContainText('web');
  await expect(page.locator('#stateful-apps-kind')).toHaveText(/web/i);
  await expect(page.locator('th[aria-sort]')).toHaveText('Namespace');
});

test('finds and exports an app by its pod, PVC or PersistentVolume', async ({
  open,
  page,
}) => {
  await open('/stateful-apps/practice/course/web?tab=volumes');
  const volume = await page
    .getByRole('table', { name: 'Volumes', exact: true })
    .getByRole('row', { name: /www-web-1/ })
    .getByText(/^PV /)
    .innerText();
  for (const name of ['web-1', 'www-web-1', volume.replace('PV ', '')]) {
    await open(`/stateful-apps?search=${name}`);
    await expect(page.getByRole('rowheader').getByRole('link')).toHaveText([
      'web',
    ]);
  }
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export' }).click();
  await page.getByRole('menuitem', { name: 'These apps' }).click();
  const csv = readFileSync(await (await download).path(), 'utf8');
  expect(csv.trim().split('\n').slice(1)).toEqual([
    expect.stringContaining('"course","web"'),
  ]);
});

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in ${colorScheme} colours`, () => {
    test.use({ colorScheme });

    test('the fleet starts with seven columns and nine counts, and fits the screen', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await open('/stateful-apps');
      const table = page.getByRole('table', { name: 'Stateful apps' });
      const counts = page
        .getByRole('group', { name: /^Apps by / })
        .getByRole('button');
      await expect(table.getByRole('rowheader').first()).toHaveText(
        /course on practice/,
      );
      for (const width of [1920, 1280, 390]) {
        await page.setViewportSize({ width, height: 720 });
        await expect(table.locator('thead th')).toHaveCount(7);
        await expect(counts).toHaveCount(9);
        await expect
          .poll(() => table.evaluate(it => it.getBoundingClientRect().right))
          .toBeLessThanOrEqual(width);
      }
      await page.getByRole('button', { name: 'Filters', exact: true }).click();
      await expectAccessible('[role=search]');
      await expectAccessible('table');
    });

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
