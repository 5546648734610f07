import { AppBoard } from './support/AppBoard';
import { expect, test } from './support/test';

test('the overview has a card with the status and a link to the tab', async ({
  open,
  page,
  expectAccessible,
}) => {
  await open('/catalog/default/component/consul');
  const link = page.getByRole('link', { name: /Open the Stateful tab/ });
  await expect(link).toBeVisible();
  await expectAccessible();
  await link.click();
  await expect(page).toHaveURL(/\/component\/consul\/stateful$/);
});

test('the Kubernetes tab and the Stateful tab link to each other', async ({
  open,
  page,
}) => {
  await open('/catalog/default/component/consul/stateful');
  await expect(new AppBoard(page, 'consul').table).toBeVisible();
  await page
    .getByRole('main')
    .getByRole('link', { name: 'Kubernetes tab' })
    .click();
  await expect(page).toHaveURL(/\/component\/consul\/kubernetes/);
  await expect(page.getByText('Your Clusters')).toBeVisible();
  await page
    .getByRole('link', { name: /^Open the Stateful tab/ })
    .last()
    .click();
  await expect(page).toHaveURL(/\/component\/consul\/stateful/);
});

test('the tab names an owner that the catalog lacks', async ({
  open,
  page,
  expectAccessible,
}) => {
  // The other tests share this backend's catalog, so only the response changes.
  await page.route(/\/api\/stateful-apps\/access\?/, route =>
    route.fulfill({
      json: {
        permissions: ['stateful-apps.app.read'],
        missingOwners: {
          owners: [
            {
              owner: 'group:default/shop',
              namedIn: 'statefulApps.ownership.namespaces',
            },
          ],
          alertsGoTo: 'administrators',
        },
      },
    }),
  );
  await open('/catalog/default/component/consul/stateful');
  await expect(
    page.getByText('The owner group:default/shop is not in the catalog.'),
  ).toBeVisible();
  await expectAccessible();
});

test.describe('in the dark theme', () => {
  test.use({ colorScheme: 'dark' });

  test('the board keeps its contrast', async ({
    open,
    page,
    expectAccessible,
  }) => {
    await open('/catalog/default/component/consul/stateful');
    await expect(new AppBoard(page, 'consul').cell('Member', 0)).toContainText(
      'voter',
    );
    await expectAccessible();
    await page.goto('/stateful-apps');
    await expect(
      page.getByRole('table', { name: 'Stateful apps' }),
    ).toBeVisible();
    await expectAccessible();
  });
});
