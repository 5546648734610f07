import { expect, test } from '@playwright/test';
import { AppBoard } from '../app/support/AppBoard';
import { expectHealthy } from '../app/support/expectHealthy';
import { open } from './open';

const RECOVERED = { timeout: 300_000 };
const TAB = '/catalog/default/component/consul-persistent/stateful';

test('view: the tab shows three healthy servers', async ({ page }) => {
  await open(page, TAB, 'consul-persistent-0');
  const board = new AppBoard(page, 'consul-persistent');
  await expectHealthy(board, RECOVERED);
  await expect(board.row('Member')).toContainText(/leader/i);
});

test('backup: a snapshot is stored and verified', async ({ page }) => {
  await open(page, TAB, 'consul-persistent-0');
  const board = new AppBoard(page, 'consul-persistent');
  await expectHealthy(board, RECOVERED);
  await board.tab('Protection').click();
  const backups = page.getByRole('region', {
    name: 'Restore points',
    exact: true,
  });
  await backups.getByRole('button', { name: 'Back up now' }).click();
  await expect(backups).toContainText('stored and verified');
  await expect(backups.getByRole('row', { name: /Manual/ })).toBeVisible();
});
