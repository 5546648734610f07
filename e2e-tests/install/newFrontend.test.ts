import { expect, test } from '@playwright/test';
import { AppBoard } from '../app/support/AppBoard';
import { ClusterApi } from '../app/support/ClusterApi';
import { consent } from '../app/support/consent';
import { expectHealthy } from '../app/support/expectHealthy';
import { TemplateForm } from '../app/support/TemplateForm';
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
  await page.getByRole('button', { name: /^Repair: / }).click();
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

test('view: the tab shows three healthy servers', async ({ page }) => {
  await open(page, tab('consul-persistent'), 'consul-persistent-0');
  const board = new AppBoard(page, 'consul-persistent');
  await expectHealthy(board, RECOVERED);
  await expect(board.row('Member')).toContainText(/leader/i);
});

test('backup: a snapshot is stored and verified', async ({ page }) => {
  await open(page, tab('consul-persistent'), 'consul-persistent-0');
  const board = new AppBoard(page, 'consul-persistent');
  await expectHealthy(board, RECOVERED);
  await board.tab('Backups').click();
  const backups = page.getByRole('region', { name: 'Backups', exact: true });
  await backups.getByRole('button', { name: 'Back up now' }).click();
  await expect(backups).toContainText('stored and verified');
  await expect(backups.getByRole('row', { name: /Manual/ })).toBeVisible();
});

test('create: the copied template creates a Consul cluster', async ({
  page,
}) => {
  await open(page, '/create/templates/default/consul-cluster', 'Description');
  const form = new TemplateForm(page);
  await form.field(/^Name/).fill('registry');
  await form.field(/^Description/).fill('Made by a template');
  // In a new Backstage the guest is in no group, so no owner is preselected.
  await form.field(/^Owner/).fill('guests');
  await page.getByRole('option', { name: /guests/ }).click();
  await form.next();
  await form.pick(/^Namespace/, 'lab');
  await form.field(/^No volume/).click();
  await form.next();
  await expect(form.field('Encrypt gossip')).toBeChecked();
  await form.next();
  await expect(page.getByText(/^Ready to create/)).toBeVisible();
  await form.next('Review');
  await form.next('Create');
  await form.ended();

  await form.openTab();
  await expectHealthy(new AppBoard(page, 'registry'), RECOVERED);
});
