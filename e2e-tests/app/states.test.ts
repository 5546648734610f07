import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

const LISTS = /\/api\/stateful-apps\/apps\?/;
const BACKEND = /\/api\/stateful-apps\//;

test.setTimeout(240_000);

test.describe('an app that is not queried', () => {
  test.beforeAll(() => ClusterApi.create().createSleepers('course', 'queue'));
  test.afterAll(() => ClusterApi.create().deleteStatefulSet('course', 'queue'));

  for (const colorScheme of ['light', 'dark'] as const) {
    test(`is Pods ready, and never Healthy, in a ${colorScheme} theme`, async ({
      open,
      page,
      expectAccessible,
    }) => {
      await page.emulateMedia({ colorScheme });
      await open('/stateful-apps?state=healthy');
      const row = page.getByRole('row').filter({ hasText: 'queue' });
      await expect(row).toContainText('Pods ready');
      await expect(row.getByRole('img')).toHaveAccessibleName(/1 pods ready$/);
      await expectAccessible();

      await row.getByRole('link', { name: /queue/ }).click();
      const board = new AppBoard(page, 'queue');
      await expect(board.state('Pods ready')).toBeVisible();
      await expect(board.identities()).toHaveText([/Pods ready/, /Pods ready/]);
      await expect(board.root.last()).not.toContainText(/healthy/i);

      await board.tab('History').click();
      await expect(
        board.root.getByRole('list', { name: 'Legend' }),
      ).toContainText('Pods ready');
      await expect(board.root.getByRole('table')).toContainText('Pods ready');
      await expect(board.root.last()).not.toContainText(/healthy/i);
      await expectAccessible();
    });
  }
});

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`the drawer and the empty and error states, in a ${colorScheme} theme`, () => {
    test.use({ colorScheme });

    test('YAML and events of a replica open beside the board', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await open('/catalog/default/component/consul/stateful');
      const drawer = page.getByRole('dialog');
      const close = async () => {
        await drawer.getByRole('button', { name: 'Close' }).click();
        await expect(drawer).toHaveCount(0);
      };
      await page.getByRole('button', { name: 'YAML of consul-0' }).click();
      await expect(drawer).toContainText('kind: Pod');
      await expectAccessible('[role=dialog]');
      await close();

      await page.getByRole('button', { name: 'Events of consul-0' }).click();
      await expect(drawer).toContainText(/Scheduled|Started/);
      await expectAccessible('[role=dialog]');
    });

    test('a component without an annotation is shown the line to add, and has no card', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await open('/catalog/default/component/stateful-apps-backstage-plugin');
      const tab = page.getByRole('link', { name: 'Stateful', exact: true });
      await expect(tab).toBeVisible();
      await expect(page.getByText('Open the Stateful tab')).toHaveCount(0);
      await tab.click();
      await expect(page.locator('pre')).toContainText(
        'stateful-apps.io/statefulset: <namespace>/stateful-apps-backstage-plugin',
      );
      await expectAccessible();
    });

    test('annotations that match nothing are shown, with a link to the Kubernetes tab', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await page.route(LISTS, async route => {
        const response = await route.fetch();
        const list = await response.json();
        await route.fulfill({ response, json: { ...list, items: [] } });
      });
      await open('/catalog/default/component/consul/stateful');
      await expect(
        page.getByText('No StatefulSet found for consul'),
      ).toBeVisible();
      await expect(page.locator('pre')).toContainText('course/consul');
      await expect(
        page.getByRole('main').getByRole('link', { name: 'Kubernetes tab' }),
      ).toBeVisible();
      await expectAccessible();
    });

    test('a disconnected board keeps its data and shows its age', async ({
      open,
      page,
      expectAccessible,
      browserErrors,
    }) => {
      let isCutOff = false;
      await page.route(BACKEND, route =>
        isCutOff || route.request().url().includes('/events')
          ? route.abort()
          : route.continue(),
      );
      await open('/catalog/default/component/consul/stateful');
      const board = new AppBoard(page, 'consul');
      await expect(board.table).toBeVisible();
      isCutOff = true;
      await expect(board.root).toContainText(/last seen .* ago, reconnecting/);
      await expect(board.cell('Member', 0)).toContainText('voter');
      await expectAccessible();
      // The browser logs each reconnection attempt as an error.
      await page.close();
      browserErrors.length = 0;
    });

    test('a board that cannot be loaded says why', async ({
      open,
      page,
      expectAccessible,
      browserErrors,
    }) => {
      const error = { name: 'Error', message: 'the database is locked' };
      await page.route(BACKEND, route =>
        route.fulfill({ status: 500, json: { error } }),
      );
      await open('/catalog/default/component/consul/stateful');
      await expect(page.getByRole('alert')).toContainText(
        'the database is locked',
      );
      await expectAccessible();
      // The browser logs each failed request as an error.
      await page.close();
      browserErrors.length = 0;
    });
  });
}
