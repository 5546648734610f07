import { expect, test } from '@playwright/test';
import { AppBoard } from '../app/support/AppBoard';
import { ClusterApi } from '../app/support/ClusterApi';
import { consent } from '../app/support/consent';
import { expectHealthy } from '../app/support/expectHealthy';
import { createConsul } from './createConsul';
import { open } from './open';

const KEY = 'shop/currency';
const RECOVERED = { timeout: 300_000 };
const tab = (name: string) => `/catalog/default/component/${name}/stateful`;

test('repair: a lost quorum is recovered with its data', async ({ page }) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'consul');
  await open(page, tab('consul'), 'consul-0');
  await expectHealthy(board, RECOVERED);
  await cluster.putKey('course', 'consul-0', KEY, 'EUR');
  await expect
    .poll(() => cluster.getKey('course', 'consul-0', KEY))
    .toBe('EUR');

  await Promise.all(
    ['consul-1', 'consul-2'].map(pod => cluster.losePod('course', pod)),
  );
  await expect(board.reason('QuorumLost')).toBeVisible();
  await page.getByRole('button', { name: /^Review the repair/ }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('checkbox')).toBeVisible(RECOVERED);
  await consent(dialog, 'consul');
  await dialog
    .getByRole('button', { name: 'Recover from quorum loss' })
    .click();

  await expect(
    page.getByRole('region', { name: 'Operation', exact: true }),
  ).toContainText('Done.', RECOVERED);
  await expect
    .poll(() => cluster.getKey('course', 'consul-2', KEY))
    .toBe('EUR');
});

test('create: the copied template creates a Consul cluster', async ({
  page,
}) => {
  await createConsul(page, 'registry');
  await expectHealthy(new AppBoard(page, 'registry'), RECOVERED);
});
