import { expect, test } from '@playwright/test';
import { AppBoard } from '../app/support/AppBoard';
import { ClusterApi } from '../app/support/ClusterApi';
import { expectHealthy } from '../app/support/expectHealthy';
import { open } from './open';

test('the tab shows an app, and follows it live', async ({ page }) => {
  await open(page, '/catalog/default/component/consul', 'Overview');
  await page.getByText('Stateful', { exact: true }).click();
  const board = new AppBoard(page, 'consul');
  await expectHealthy(board, { timeout: 300_000 });

  await ClusterApi.create().scale('course', 'consul', 4);
  await expect(board.identities()).toHaveCount(4);
});

test('the page lists the apps', async ({ page }) => {
  await open(page, '/stateful-apps', 'Stateful apps');
  await expect(
    page.getByRole('row', { name: /consul-persistent/ }),
  ).toBeVisible();
});
