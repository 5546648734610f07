import { expect, Page } from '@playwright/test';

/**
 * The app follows the system theme without a reload. Colours in transition
 * belong to neither theme.
 */
export async function switchTo(page: Page, colorScheme: 'light' | 'dark') {
  await page.emulateMedia({ colorScheme });
  const body = page.locator('body');
  await expect(body).toHaveAttribute('data-theme-mode', colorScheme);
  await page.waitForFunction(() =>
    document.getAnimations().every(each => !(each instanceof CSSTransition)),
  );
}
