import { Page } from '@playwright/test';

/** On an app's page, saves the dialog's nightly schedule, and waits until the app reads Protected. */
export async function scheduleNightly(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  const alert = dialog.getByRole('alert');
  const save = dialog.getByRole('button', { name: 'Save', disabled: false });
  await page.getByRole('button', { name: 'Set a schedule' }).click();
  await save.or(alert).first().waitFor();
  if (await save.isVisible()) await save.click();
  const outcome = await alert
    .filter({ hasNotText: 'Saving the schedule' })
    .first()
    .innerText();
  if (!outcome.includes('The schedule is "0 3 * * *"'))
    throw new Error(`The dialog shows: ${outcome}`);
  await dialog.getByRole('button', { name: 'Close' }).click();
  await page.getByText('Protected', { exact: true }).waitFor();
}
