import { readFileSync } from 'node:fs';
import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { consent } from './support/consent';
import { expectHealthy } from './support/expectHealthy';
import { reachStep } from './support/recoveryForms';
import { expect, test } from './support/test';
import { TemplateForm } from './support/TemplateForm';

test.setTimeout(900_000);

const TAB = '/catalog/default/component/consul/stateful';
const KEY = 'guide/before-the-loss';
const SECRET = 'what only clients may read';
const NOTICED = { timeout: 60_000 };
/** It takes 90 s to be certain that a lost pod has stopped. */
const READY = { timeout: 300_000 };
const REPAIRED = { timeout: 300_000 };

test('a lost quorum is repaired from the tab without losing the data @main', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  const cluster = ClusterApi.create();
  const board = new AppBoard(page, 'consul');
  const dialog = page.getByRole('dialog');
  const repair = page.getByRole('region', { name: 'Operation', exact: true });
  await open(TAB);
  await expectHealthy(board, REPAIRED);
  await cluster.putKey('course', 'consul-0', KEY, SECRET);
  // A write needs only a majority, so wait until the surviving server has it.
  await expect(async () => {
    expect(await cluster.getKey('course', 'consul-0', KEY)).toBe(SECRET);
  }).toPass();

  await test.step('the status has a button that names the repair', async () => {
    await Promise.all(
      ['consul-1', 'consul-2'].map(pod => cluster.losePod('course', pod)),
    );
    await expect(board.reason('QuorumLost')).toBeVisible(NOTICED);
    await expect(board.table).toBeInViewport({ ratio: 1 });
    const review = page.getByRole('button', { name: /^Review the repair/ });
    await page.setViewportSize({ width: 1280, height: 800 });
    await expect(review).toBeInViewport({ ratio: 1 });
    await expect(board.row('Volumes')).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 1440, height: 900 });
    await board.reason('QuorumLost').click();
    await expect(dialog.getByRole('heading', { level: 3 })).toHaveText(
      'QuorumLost',
    );
    await page.keyboard.press('Escape');
    await review.click();
    await expect(dialog.getByRole('alert')).toContainText(
      'You can approve in',
      NOTICED,
    );
    await expect(dialog).toContainText('Expected steps');
    await expect(dialog.getByLabel(/^Reason/)).toBeInViewport();
    await expect(dialog.getByRole('checkbox')).toHaveCount(0);
    await expectAccessible('[role=dialog]');
  });

  let task = '';
  await test.step('a template waits for the plan, and has a link to it', async () => {
    await page.goto('/create/templates/default/repair-consul-cluster');
    const form = new TemplateForm(page);
    await form.pick(/^App/, /^course\/consul on practice: Action required/);
    await expectAccessible();
    await form.next();
    await expect(
      page.getByText(/the task waits for an approval/),
    ).toBeVisible();
    await form.next('Review');
    await form.start();
    await reachStep(page, "Wait for approval on the app's tab");
    await expect(form.logLine(/Waiting for a precheck/)).toBeVisible();
    task = page.url();
    const plan = page.getByRole('link', { name: /repair=quorum/ }).first();
    await expect(plan).toBeVisible();
    await page.goto((await plan.getAttribute('href'))!);
  });

  await test.step('the plan runs once it is approved', async () => {
    await expect(dialog.getByRole('checkbox')).toBeVisible(READY);
    const begin = dialog.getByRole('button', {
      name: 'Recover from quorum loss',
    });
    await expect(begin).toBeDisabled();
    await picture('repair-plan');
    const desktop = page.viewportSize()!;
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(dialog.getByLabel(/^Reason/)).toBeInViewport();
    await page.setViewportSize(desktop);
    // The plan is in the URL, so it reopens.
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await page.reload();
      await expect(dialog.getByRole('checkbox')).toBeVisible(NOTICED);
      await expectAccessible('[role=dialog]');
    }
    await consent(dialog, 'consul');
    await expectAccessible('[role=dialog]');
    await begin.click();
    await expect(dialog).toHaveCount(0);
    await expect(repair).toContainText('Running.');
    await expect(repair.getByRole('progressbar')).toHaveAttribute(
      'aria-valuetext',
      /^[1-9]\d* of \d+ steps done$/,
      NOTICED,
    );
  });

  await test.step('a later visitor finds the repair and sees it succeed', async () => {
    await page.goto(TAB);
    await page.getByRole('link', { name: 'View progress' }).click();
    await expect(repair).toContainText('Running.');
    await expect(
      board.root.getByText(/step \d+ of \d+|steps done/i),
    ).toHaveCount(1);
    // The owners have been notified by now.
    await expect(
      page.getByRole('link', { name: /^Notifications, \d+ unread$/ }),
    ).toHaveText(/\d/);
    await expectAccessible();
    await expect(repair).toContainText(
      'Done. Recovered the data of consul-0.',
      REPAIRED,
    );
    await expectHealthy(board, REPAIRED);
    await expect(board.table.getByText('Has data')).toHaveCount(3);
    expect(await cluster.getKey('course', 'consul-0', KEY)).toBe(SECRET);
  });

  await test.step('the result takes at most 40 words', async () => {
    await expect(repair).toContainText('only the lost servers had are lost');
    const text = await repair.innerText();
    expect(text.trim().split(/\s+/).length, text).toBeLessThanOrEqual(40);
    await expect(repair.getByRole('button')).toHaveText([
      'Close',
      'Steps and report',
    ]);
    await expectAccessible();
  });

  await test.step('the repair has a report', async () => {
    await repair.getByRole('button', { name: 'Steps and report' }).click();
    await expect(
      repair.getByRole('link', { name: /guest/i }).first(),
    ).toBeVisible();
    await expect(repair).not.toContainText('Point of no return');
    await repair.getByRole('button', { name: 'Read the report' }).click();
    await expect(
      repair.getByRole('heading', { name: 'Data loss' }),
    ).toBeVisible();
    await expectAccessible();
    const report = repair.getByRole('heading', {
      name: /^Recover from quorum loss: /,
    });
    await report.evaluate(heading => heading.scrollIntoView());
    const saved = page.waitForEvent('download');
    await repair
      .getByRole('button', { name: /^Download consul-0-data\.tar\.gz/ })
      .click();
    const bytes = readFileSync(await (await saved).path());
    expect(bytes.subarray(0, 2)).toEqual(Buffer.from([0x1f, 0x8b]));
    expect(await page.content()).not.toContain(SECRET);
    await repair.getByRole('button', { name: 'Close' }).click();
    await board.tab('History').click();
    await expect(
      page.getByRole('table', { name: 'Operations' }).getByRole('row').nth(1),
    ).toContainText('Recover from quorum loss');
    await page
      .getByRole('row', { name: /Recover from quorum loss: done/ })
      .first()
      .getByRole('link', { name: 'Steps and report' })
      .click();
    await expect(
      repair.getByRole('heading', { name: 'Recover from quorum loss' }),
    ).toBeInViewport();
  });

  await test.step('the task has the report too', async () => {
    // The page renders only the visible log lines.
    const stream = page.waitForRequest(/\/tasks\/[^/]+\/eventstream/);
    await page.goto(task);
    await page
      .getByRole('button', { name: 'Report', exact: true })
      .click(REPAIRED);
    await expect(page.getByRole('heading', { name: 'Data loss' })).toBeVisible(
      REPAIRED,
    );
    expect(await page.content()).not.toContain(SECRET);
    const asked = await stream;
    const events = await page.request.get(
      asked.url().replace(/eventstream.*/, 'events'),
      {
        headers: { authorization: asked.headers().authorization },
      },
    );
    const log = await events.text();
    expect(log).toContain('Waiting for a precheck');
    for (const form of [SECRET, btoa(SECRET)]) expect(log).not.toContain(form);
  });
});

test('one pod is restarted from its column, by keyboard', async ({
  open,
  page,
  expectAccessible,
}) => {
  const cluster = ClusterApi.create();
  const before = await cluster.getPod('course', 'web-1');
  await open('/catalog/default/component/web/stateful');
  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: 'Actions for web-1' }).focus();
  await page.keyboard.press('Enter');
  const item = page.getByRole('menuitem', {
    name: 'Delete pod web-1 to restart it…',
  });
  await expect(item).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(dialog).toContainText('Steps', NOTICED);
  await expect(dialog.getByRole('checkbox')).toHaveCount(0);
  await expectAccessible('[role=dialog]');
  await expect(dialog).toContainText('course/web on practice');
  await expect(dialog.getByLabel(/^Name of the StatefulSet/)).toHaveCount(0);
  await dialog.getByLabel(/^Reason/).fill('To see it come back');
  await page.keyboard.press('Enter');
  const repair = page.getByRole('region', { name: 'Operation', exact: true });
  await expect(repair).toContainText('Done.', REPAIRED);
  const after = await cluster.getPod('course', 'web-1');
  expect(after.metadata.uid).not.toBe(before.metadata.uid);
});
