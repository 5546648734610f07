import { Locator } from '@playwright/test';

/** Fills in what a plan wants before it may begin. */
export async function consent(dialog: Locator, name: string): Promise<void> {
  await dialog
    .getByRole('checkbox', { name: 'I accept this data loss' })
    .check();
  await dialog.getByLabel(/^Name of the StatefulSet/).fill(name);
  await dialog.getByLabel(/^Reason/).fill('Two servers were lost');
}
