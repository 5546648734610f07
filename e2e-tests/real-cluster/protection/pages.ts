import { Page } from '@playwright/test';
import { join } from 'node:path';
import { onAppPage } from '../backend/browser';
import { OwnedApp } from '../disasters/OwnedApp';

export const visit = <T>(app: OwnedApp, use: (page: Page) => Promise<T>) =>
  onAppPage({ checkout: app.run.checkout, api: app.backend.api }, app.ref, use);

/** Saves the page in a wide and in a phone's window, for a look at its layout. */
export async function capture(
  app: OwnedApp,
  page: Page,
  name: string,
): Promise<void> {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 1100 });
    const path = join(
      app.run.checkout,
      '.cache',
      'cluster-screenshots',
      `${name}-${width}.png`,
    );
    await page.screenshot({ path, animations: 'disabled', fullPage: true });
  }
}
