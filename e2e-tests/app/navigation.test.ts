import { AppBoard } from './support/AppBoard';
import { expect, test } from './support/test';

test.setTimeout(240_000);

const TAB = '/catalog/default/component/consul-persistent/stateful';

/** Each sub-tab: its name, its URL value, and a text that shows it has loaded. */
const SUB_TABS = [
  ['Volumes', 'volumes', 'PVC retention policy'],
  ['Protection', 'protection', 'Back up now'],
  ['Raft', 'raft', 'Raft by server'],
  ['Logs', 'logs', 'Pause'],
  ['History', 'history', 'Timeline'],
  ['What if', 'what-if', 'Run the forecast'],
  ['Recommendations', 'recommendations', 'Based on data from'],
  ['Config', 'config', 'Governing Service'],
  ['Overview', 'overview', 'Inspect'],
];

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in the ${colorScheme} theme`, () => {
    test.use({ colorScheme });

    test('each sub-tab has its own URL, below the status', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await open(TAB);
      const board = new AppBoard(page, 'consul-persistent');
      const panel = board.root.getByRole('tabpanel');
      for (const [name, value, text] of SUB_TABS) {
        await board.tab(name).click();
        await expect(page).toHaveURL(`${TAB}?tab=${value}`);
        await expect(panel).toContainText(text);
        await expect(board.state('Healthy')).toBeInViewport();
        await expect(panel.getByRole('progressbar')).toHaveCount(0);
        await expectAccessible('article');
      }
    });
  });
}

test('the keyboard, the Back button and a reload follow the sub-tabs @main', async ({
  open,
  page,
}) => {
  await open('/stateful-apps/practice/course/consul-persistent');
  const board = new AppBoard(page, 'consul-persistent');
  const selected = board.root.getByRole('tab', { selected: true });
  await board.tab('Overview').press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(selected).toHaveText('Volumes');
  await expect(selected).toBeFocused();
  await board.root.getByRole('link', { name: /^Quorum/ }).click();
  await expect(selected).toHaveText('Raft');
  await page.reload();
  await expect(selected).toHaveText('Raft');
  await page.goBack();
  await expect(selected).toHaveText('Volumes');
  await page.getByRole('link', { name: 'All stateful apps' }).click();
  await expect(page).toHaveURL('/stateful-apps');
});

test('a link to a plan opens it over any sub-tab, and closing it stays there', async ({
  open,
  page,
}) => {
  const plan = page.getByRole('dialog', { name: /consul-persistent-1/ });
  await open(`${TAB}?repair=restart-pod&ordinal=1`);
  await expect(plan).toContainText('Prechecks');
  await open(`${TAB}?tab=volumes&repair=restart-pod&ordinal=1`);
  await plan.getByRole('button', { name: 'Close' }).click();
  await expect(page).toHaveURL(`${TAB}?tab=volumes`);
  await expect(page.getByRole('table', { name: 'Volumes' })).toBeVisible();
});

test('a link opens a section of the manual @main', async ({
  open,
  page,
  expectAccessible,
}) => {
  const manual = page.getByRole('dialog', { name: 'Manual' });
  const section = manual.getByRole('heading', { level: 3 });
  await open(`${TAB}?manual=failure-modes#healthy`);
  await expect(section).toHaveText('Healthy');
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(TAB);

  await open(`${TAB}?manual=failure-modes#quorumlost`);
  await expect(section).toHaveText('QuorumLost');
  await expectAccessible('[role=dialog]');
  await manual.locator('a[href*="manual=repair"]').first().click();
  await expect(manual).toContainText('From docs/repair.md');
  await expect(section).not.toHaveText('QuorumLost');
});
