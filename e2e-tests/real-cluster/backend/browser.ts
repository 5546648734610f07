import { chromium, Page } from '@playwright/test';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Skip } from '../Report';
import { Api } from './Api';

/** Returns Chromium's path. Skips the check without Chromium or the built app. */
export function requireBrowser({ checkout }: { checkout: string }): string {
  const executablePath = process.env.PLAYWRIGHT_CHROMIUM;
  if (!executablePath) throw new Skip('There is no Chromium here.');
  if (!existsSync(join(checkout, 'packages', 'app', 'dist', 'index.html')))
    throw new Skip('The app is not built.');
  return executablePath;
}

/** Opens an app's page as the guest, and closes the browser afterwards. */
export async function onAppPage<T>(
  run: { checkout: string; api: Api },
  { cluster, namespace, name }: AppRef,
  visit: (page: Page) => Promise<T>,
): Promise<T> {
  const browser = await chromium.launch({
    executablePath: requireBrowser(run),
    // Playwright would exit on Ctrl-C, before the run has deleted what it created.
    handleSIGINT: false,
  });
  try {
    const page = await browser.newPage({
      baseURL: run.api.baseUrl,
      viewport: { width: 1440, height: 1100 },
    });
    // Other stages can keep the host busy.
    page.setDefaultTimeout(300_000);
    await page.goto(`/stateful-apps/${cluster}/${namespace}/${name}`);
    await page.getByRole('button', { name: 'Enter' }).press('Enter');
    return await visit(page);
  } finally {
    await browser.close();
  }
}
