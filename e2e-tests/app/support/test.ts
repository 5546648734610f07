import { AxeBuilder } from '@axe-core/playwright';
import { expect, Page, test as base } from '@playwright/test';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { chartsFilled } from './chartsFilled';

const IMAGES = join(__dirname, '..', '..', '..', 'docs', 'images');

/**
 * The WCAG rules apply to the whole page. The main content must also pass axe's
 * best practices.
 */
const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Backstage's log has lines of 20 px, and WCAG 2.2 wants targets of 24. */
const LINE_NUMBER = /^<a [^>]*href="#line-/;

const CONTENT = 'main, [role=main]';

interface Fixtures {
  /** Opens a path of the app as the guest. */
  open: (path: string) => Promise<void>;
  /** Fails on any axe violation on the page, or in a part of it. */
  expectAccessible: (part?: string) => Promise<void>;
  /** Saves a screenshot for the docs if `UPDATE_SCREENSHOTS=1` is set. */
  picture: (
    name: string,
    options?: { hasChart: boolean; prepare?: () => Promise<void> },
  ) => Promise<void>;
  browserErrors: string[];
}

async function signIn(page: Page) {
  const enter = page.getByRole('button', { name: 'Enter' });
  // Use the keyboard, because the pointer would stay and hover over the next
  // page.
  await enter.press('Enter');
  await expect(enter).toHaveCount(0);
}

/** What axe's rules with these tags find in a part of the page, or in all of it. */
async function violations(page: Page, tags: string[], part?: string) {
  // Injecting axe takes as long as a check, so do it once per page.
  const hasAxe = await page.evaluate(() => 'axe' in window);
  const axe = new AxeBuilder({ page, axeSource: hasAxe ? ';' : undefined })
    // Reporting the passed rules takes longer than checking them.
    .options({ resultTypes: ['violations'] })
    .withTags(tags)
    // Avoids a second page per check, which only cross-origin frames need.
    .setLegacyMode();
  const results = await (part ? axe.include(part) : axe).analyze();
  return results.violations.flatMap(({ id, help, nodes }) =>
    nodes
      .filter(({ html }) => !(id === 'target-size' && LINE_NUMBER.test(html)))
      .map(
        ({ html, failureSummary }) =>
          `${id}: ${help}\n  ${html}\n  ${failureSummary}`,
      ),
  );
}

/** A test with a guest in the browser. It fails when the browser's console shows an error. */
export const test = base.extend<Fixtures>({
  browserErrors: [
    async ({ page }, use) => {
      const errors: string[] = [];
      page.on('pageerror', error => errors.push(String(error)));
      page.on('console', message => {
        if (message.type() === 'error') {
          errors.push(`${message.text()} (${message.location().url})`);
        }
      });
      await use(errors);
      expect(errors, 'errors in the console of the browser').toEqual([]);
    },
    { auto: true },
  ],

  open: async ({ page }, use) => {
    let isSignedIn = false;
    await use(async path => {
      await page.goto(path);
      if (!isSignedIn) await signIn(page);
      isSignedIn = true;
    });
  },

  expectAccessible: async ({ page }, use) => {
    await use(async part => {
      const found = [
        ...(await violations(page, WCAG, part)),
        ...(await violations(page, ['best-practice'], part ?? CONTENT)),
      ];
      expect(found, 'what axe finds').toEqual([]);
    });
  },

  picture: async ({ page }, use) => {
    await use(async (name, options) => {
      if (process.env.UPDATE_SCREENSHOTS !== '1') return;
      if (options) base.setTimeout(0);
      await options?.prepare?.();
      if (options?.hasChart) await chartsFilled(page);
      mkdirSync(IMAGES, { recursive: true });
      await page.screenshot({ path: join(IMAGES, `${name}.png`) });
    });
  },
});

export { expect };
