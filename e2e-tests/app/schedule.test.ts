import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

test.setTimeout(180_000);

test.afterAll(() => ClusterApi.create().removeSchedule('course', 'web'));

test('an app gets a schedule from the dialog, and turns Protected', async ({
  open,
  page,
  expectAccessible,
}) => {
  const dialog = page.getByRole('dialog');
  const row = page.getByRole('row').filter({
    has: page.getByRole('link', { name: 'web', exact: true }),
  });
  await open('/stateful-apps');
  await expect(row).toContainText('Unprotected');
  await row.getByRole('button', { name: 'Set a schedule' }).click();
  await expect(dialog).toContainText('deleting the namespace deletes them');
  await expectAccessible();

  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 844 });
  const save = dialog.getByRole('button', { name: 'Save' });
  await expect(save).toBeInViewport({ ratio: 1 });
  await page.setViewportSize(size);

  await save.click();
  // A protected row has no button, so its dialog closes too.
  await expect(dialog).toHaveCount(0, { timeout: 120_000 });
  await expect(row).toContainText('Protected');
});
