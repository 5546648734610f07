import { readFileSync } from 'node:fs';
import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { consent } from './support/consent';
import { expectHealthy } from './support/expectHealthy';
import { expect, test } from './support/test';

test.setTimeout(900_000);

const TAB = '/catalog/default/component/consul/stateful';
const SERVERS = ['consul-0', 'consul-1', 'consul-2'];
const KEY = 'shop/currency';
const VALUE = 'a value that only clients may read';
const NO_LEADER_YET = /status of 503 .*\/diff\?/;
const NOTICED = { timeout: 60_000 };
const RECOVERED = { timeout: 300_000 };

test('a backup brings the data back after all three servers are lost', async ({
  open,
  page,
  expectAccessible,
  picture,
  browserErrors,
}) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'consul');
  const backups = page.getByRole('region', {
    name: 'Restore points',
    exact: true,
  });
  const manual = backups.getByRole('row', { name: /Manual/ }).first();
  const isEmptied = board.reason('(AllLost|RecreatedEmpty)');
  const dialog = page.getByRole('dialog');
  const repair = page.getByRole('region', { name: 'Operation', exact: true });
  await open(TAB);
  await expectHealthy(board, RECOVERED);
  await cluster.putKey('course', 'consul-0', KEY, VALUE);

  await test.step('back up now', async () => {
    await board.tab('Protection').click();
    await backups.getByRole('button', { name: 'Back up now' }).click();
    await expect(backups).toContainText('stored and verified', NOTICED);
    await expect(manual).not.toContainText('Passed');
    await expect(board.protection).toContainText(/\d+ s ago/);
  });

  await test.step('download it, and upload the file again', async () => {
    const downloading = page.waitForEvent('download');
    await board.choose(manual, /^Download/);
    const file = await (await downloading).path();
    expect(readFileSync(file).subarray(0, 2)).toEqual(Buffer.of(0x1f, 0x8b));
    const choosing = page.waitForEvent('filechooser');
    await backups.getByRole('button', { name: 'Upload a snapshot…' }).click();
    await (await choosing).setFiles(file);
    await expect(backups.getByRole('row', { name: /Uploaded/ })).toBeVisible();
  });

  await test.step('test the restore', async () => {
    await board.choose(manual, /^Test/);
    await expect(manual).toContainText('Passed', RECOVERED);
    await expectAccessible();
    await board.root.evaluate(app => app.scrollIntoView());
    await picture('backups');
  });

  await test.step('compare it with the live keys', async () => {
    await cluster.putKey('course', 'consul-0', KEY, 'a mistake');
    await board.choose(manual, /^Compare/);
    const row = dialog.getByRole('row', { name: KEY });
    await expect(row).toContainText('changes it');
    expect(await page.content()).not.toContain(VALUE);
    await dialog.getByRole('checkbox', { name: 'Show values' }).check();
    await expect(row).toContainText(`a mistake${VALUE}`);
    await expectAccessible('[role=dialog]');
  });

  await test.step('a mistyped prefix is refused', async () => {
    await dialog.getByLabel('Key prefix').fill('Shop/');
    await expect(dialog).toContainText('No matching key exists');
    await dialog.getByRole('button', { name: /^Restore the keys/ }).click();
    await expect(dialog.getByRole('alert')).toContainText(
      'No key in the backup or in the cluster starts with the prefix',
    );
    await expect(dialog).not.toContainText(/0 added|All prechecks passed/);
    await expect(dialog.getByLabel(/^Reason/)).toHaveCount(0);
  });

  await test.step('plan to restore it into another app', async () => {
    await open('/stateful-apps/practice/course/consul-persistent?tab=backups');
    await page
      .getByRole('button', { name: 'Restore from another app' })
      .click();
    await dialog.getByRole('button', { name: /^App that has/ }).click();
    await page
      .getByRole('option', { name: 'course/consul on practice', exact: true })
      .click();
    await dialog.getByRole('button', { name: /^Backup/ }).click();
    await page
      .getByRole('option', { name: /Manual/ })
      .first()
      .click();
    await dialog.getByRole('button', { name: 'Review plan' }).click();
    await expect(dialog.getByRole('row', { name: KEY })).toContainText(
      'adds it',
      NOTICED,
    );
    await open(`${TAB}?tab=backups`);
  });

  await test.step('lose all three servers, in the dark theme', async () => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.reload();
    await expect(manual).toBeVisible();
    await Promise.all(SERVERS.map(pod => cluster.losePod('course', pod)));
    await expect(isEmptied).toBeVisible(RECOVERED);
    expect(await cluster.getKey('course', 'consul-0', KEY)).toBeUndefined();
  });

  await test.step('one button opens the restore', async () => {
    const restore = page.getByRole('button', {
      name: /^Restore the backup of .*…$/,
    });
    await expect(restore).toHaveAccessibleDescription(/lost/, NOTICED);
    await expectAccessible();
    await restore.click();
    await expect(dialog.getByRole('row', { name: KEY })).toContainText(
      'adds it',
      NOTICED,
    );
    // The dialog can open before the new servers have a leader. The comparison
    // then fails, and is repeated once there is one.
    const others = browserErrors.filter(it => !NO_LEADER_YET.test(it));
    browserErrors.splice(0, Infinity, ...others);
    await consent(dialog, 'consul');
    await expectAccessible('[role=dialog]');
    await dialog.getByRole('button', { name: 'Restore the backup' }).click();
    await expect(repair).toContainText('Done.', RECOVERED);
    await expect(repair).toContainText('any later changes were lost.');
    await expect(repair).toContainText(/Keys added: [1-9]/);
    await expect(repair).not.toContainText('The restore replaces');
  });

  await test.step('the data is back, and the restore can be undone', async () => {
    for (const pod of SERVERS) {
      await expect.poll(() => cluster.getKey('course', pod, KEY)).toBe(VALUE);
    }
    await board.tab('Overview').click();
    await expectHealthy(board, RECOVERED);
    await expect(isEmptied).toHaveCount(0);
    await expect(
      repair.getByRole('button', { name: 'Undo the restore…' }),
    ).toBeVisible();
    await expectAccessible();
  });
});
