import { Locator } from '@playwright/test';

/** Fills in a plan's approval form. */
export async function consent(dialog: Locator, name: string): Promise<void> {
  await dialog
    .getByRole('checkbox', { name: 'I accept this data loss' })
    .check();
  await dialog.getByLabel(/^Name of the StatefulSet/).fill(name);
  await dialog.getByLabel(/^Reason/).fill('Two servers were lost');
}
