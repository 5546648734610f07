import { switchTo } from './support/switchTo';
import { expect, test } from './support/test';

/** Each path with the part of its page that this plugin renders. */
const PAGES = [
  ['/stateful-apps/practice/course/consul', 'main'],
  ['/catalog/default/component/consul/stateful', 'article'],
] as const;

for (const [path, part] of PAGES) {
  test(`${path} stays readable when the theme changes`, async ({
    open,
    page,
    expectAccessible,
  }) => {
    // React discards a render only after a pause, and pauses by this clock.
    await page.addInitScript(() => {
      const now = performance.now.bind(performance);
      performance.now = () => 5 * now();
    });
    // Backstage's own pages leave rules of both themes behind.
    await open('/settings');
    for (const colorScheme of ['light', 'dark', 'light'] as const) {
      await switchTo(page, colorScheme);
      await expect(page.getByText('Pin Sidebar')).toBeVisible();
    }
    await page.evaluate(to => {
      window.history.pushState({}, '', to);
      window.dispatchEvent(new PopStateEvent('popstate'));
    }, path);
    const content = page.getByText(/^State over time/).first();
    await expect(content).toBeVisible();
    for (const colorScheme of ['dark', 'light'] as const) {
      await switchTo(page, colorScheme);
      await expect(content).toBeVisible();
      await expectAccessible(part);
    }
  });
}
