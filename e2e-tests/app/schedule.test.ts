import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { giveReason } from './support/consent';
import { scheduleNightly } from './support/scheduleNightly';
import { expect, test } from './support/test';

test.setTimeout(240_000);

const PHONE = { width: 390, height: 844 };

test.afterAll(() => ClusterApi.create().removeSchedule('course', 'web'));

test('the fleet says what the storage lacks, and offers a schedule only where it can work', async ({
  open,
  page,
  expectAccessible,
}) => {
  const save = page.getByRole('dialog').getByRole('button', { name: 'Save' });
  const row = page.getByRole('row').filter({
    has: page.getByRole('link', { name: 'web', exact: true }),
  });
  const button = row.getByRole('button', { name: 'Set a schedule' });
  await ClusterApi.create().withoutSnapshotClass(async () => {
    await open('/stateful-apps');
    await expect(row.getByText(/no VolumeSnapshotClass/)).toBeVisible();
    await expect(button).toHaveCount(0);
  });
  await button.click();
  await expect(save).toBeEnabled();
  await expectAccessible();
  await page.setViewportSize(PHONE);
  await expect(save).toBeInViewport({ ratio: 1 });
});

test('an app gets a schedule, and its snapshot opens as a copy', async ({
  open,
  page,
  expectAccessible,
}) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'web');
  const dialog = page.getByRole('dialog');
  const command = board.root.getByText(
    'kubectl -n course exec -it web-copy -- sh',
    { exact: true },
  );
  const approve = async (name: RegExp) => {
    await giveReason(dialog, 'web', "Last night's page");
    await dialog.getByRole('button', { name }).click();
    await expect(dialog).toHaveCount(0);
  };

  await test.step('the schedule makes it Protected', async () => {
    await open('/stateful-apps/practice/course/web');
    await expect(board.root.last()).toContainText('No snapshots are scheduled');
    await scheduleNightly(page);
    await expect(board.protection).toContainText('Namespace: not survived');
  });

  await test.step('the copy has its command and its expiry', async () => {
    await board.tab('Protection').click();
    const rows = page
      .getByRole('table', { name: 'Restore points' })
      .getByRole('row');
    await board.choose(rows.nth(1), /one replica$/);
    await board.choose(rows.filter({ hasText: /^web-1/ }), /^Open a copy/);
    await approve(/^Open a copy of web-1/);
    await expect(command).toBeVisible();
    await expect(board.root.last()).toContainText(
      /Pod web-copy has the data of web-1 from \d.* It expires at \d/,
    );
    await cluster.getPod('course', 'web-copy');
    await expectAccessible();
    await page.setViewportSize(PHONE);
    await command.scrollIntoViewIfNeeded();
    await expect(command).toBeInViewport({ ratio: 1 });
  });

  await test.step('its deletion leaves no pod', async () => {
    await board.root.getByRole('button', { name: 'Delete the copy' }).click();
    await expect(dialog).toContainText('Only what you saved in the copy');
    await approve(/^Delete the copy/);
    await expect(command).toHaveCount(0);
    await expect(() =>
      expect(cluster.getPod('course', 'web-copy')).rejects.toThrow('404'),
    ).toPass();
  });

  await test.step('the fleet shows the same state', async () => {
    await open('/stateful-apps?protection=protected&kind=web');
    await expect(page.getByRole('cell', { name: /Protected/ })).toHaveText(
      /^Protected\s*Saved .* ago$/,
    );
  });
});
