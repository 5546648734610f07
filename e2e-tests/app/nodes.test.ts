import { expect, test } from './support/test';

test('forecasts a node upgrade for all apps, and leads to the fix', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/stateful-apps');
  await page.getByRole('link', { name: 'Nodes', exact: true }).click();
  await expect(
    page.getByRole('link', { name: /^consul-\d \(leader\)/ }),
  ).toBeVisible({ timeout: 60_000 });

  await expectAccessible();
  await picture('nodes');

  const menu = page.getByRole('button', { name: 'Forecasts for node-1' });
  await menu.click();
  await page.getByRole('menuitem', { name: 'Forecast a drain' }).click();
  await expect(
    page.getByRole('heading', { name: 'If node-1 is drained' }),
  ).toBeFocused();
  await expect(
    page.getByRole('table', { name: 'If node-1 is drained' }),
  ).toContainText('course/consul');
  await menu.click();
  await page
    .getByRole('menuitem', { name: 'Forecast an outage (zone a: 1 node)' })
    .click();
  await expect(
    page.getByRole('table', { name: /is unreachable/ }),
  ).toContainText('unreachable');

  await page.getByRole('button', { name: 'Forecast an upgrade' }).click();
  await page.reload();
  const row = page.getByRole('row').filter({
    has: page.getByRole('link', { name: 'course/consul', exact: true }),
  });
  await expect(row).toContainText(/Data lost.*No PodDisruptionBudget/);
  await expect(page.getByText(/Deployments .* not covered/)).toBeVisible();
  await expectAccessible();

  await row.getByRole('link', { name: 'Recommendations' }).click();
  const name = 'A new server is ready before it is a voter.';
  const fix = page.getByRole('tabpanel').getByText('Fix', { exact: true });
  const headline = page.getByRole('button', { name, expanded: false });
  await expect(headline).toBeVisible();
  await expect(fix).toHaveCount(0);
  await headline.click();
  await expect(fix).toBeVisible();
  await expectAccessible('article');
});

test('keeps the focus, and sets the title', async ({ open, page }) => {
  // Backstage's unread counter rewrites the title, throttled to 100 ms. If the
  // title or the count changes again within that time, the old title can stay.
  await page.route('**/api/notifications/status', route =>
    route.fulfill({ json: { unread: 0, read: 0 } }),
  );
  await page.clock.install();
  await open('/stateful-apps');
  await expect(page).toHaveTitle('Stateful apps');
  await expect(page.getByRole('rowheader').first()).toBeVisible();
  await page.clock.runFor(200);
  const nodes = page.getByRole('link', { name: 'Nodes', exact: true });
  await nodes.press('Enter');
  await expect(page).toHaveTitle('Nodes | Stateful apps');
  await expect(nodes).toBeFocused();

  const menu = page.getByRole('button', { name: 'Forecasts for node-3' });
  await menu.press('Enter');
  await page.getByRole('menuitem', { name: /an outage/ }).press('Enter');
  await page.getByRole('button', { name: 'Close the forecast' }).press('Enter');
  await expect(menu).toBeFocused();
});

test('names the apps that require action now', async ({
  open,
  page,
  expectAccessible,
}) => {
  await page.route('**/api/stateful-apps/nodes?*', async route => {
    const response = await route.fetch();
    const actionRequired = [
      { app: 'practice/course/consul', reason: 'QuorumLost' },
    ];
    const json = { ...(await response.json()), actionRequired };
    await route.fulfill({ response, json });
  });
  await open('/stateful-apps/nodes');
  const line = page.getByRole('status').filter({ hasText: 'Action required' });
  await expect(line).toContainText('course/consul (QuorumLost)');
  await expectAccessible();
  await line.getByRole('link').click();
  await expect(page).toHaveURL('/stateful-apps/practice/course/consul');
});

test('cuts nothing off on a phone', async ({
  open,
  page,
  expectAccessible,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open('/stateful-apps/nodes?type=replace-nodes');
  await expect(page.getByRole('link', { name: 'web-1' })).toBeVisible();
  await expect(page.getByRole('table', { name: /^If all/ })).toBeVisible();
  for (const table of await page.getByRole('table').all()) {
    const right = await table.evaluate(
      it => it.getBoundingClientRect().left + it.scrollWidth,
    );
    expect(right).toBeLessThanOrEqual(390);
  }
  await expectAccessible();

  await expect(page.getByLabel('Node selector')).toBeHidden();
  await page.getByRole('button', { name: 'More options' }).click();
  await expect(page.getByLabel('Node selector')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Refresh' })).toBeVisible();

  await page.getByRole('link', { name: 'Apps', exact: true }).click();
  const header = page
    .getByRole('table', { name: 'Stateful apps' })
    .getByRole('row')
    .first();
  expect(await header.evaluate(it => it.scrollWidth - it.clientWidth)).toBe(0);
});

test('follows an upgrade without a click', async ({
  open,
  page,
  browserErrors,
}) => {
  let condition;
  await page.route('**/api/stateful-apps/nodes?*', async route => {
    const response = await route.fetch();
    const view = await response.json();
    const items = [{ ...view.items[0], name: 'host-1', condition }];
    await route.fulfill({ response, json: { ...view, items } });
  });
  await page.clock.install();
  await open('/stateful-apps/nodes');
  await expect(page.getByText('host-1', { exact: true })).toBeVisible();
  condition = 'SchedulingDisabled';
  await page.clock.fastForward(15_000);
  await expect(page.getByText('host-1 (SchedulingDisabled)')).toBeVisible();

  await page.route('**/api/stateful-apps/nodes?*', route => route.abort());
  await page.clock.fastForward(15_000);
  await expect(page.getByText(/could not be refreshed/)).toBeVisible();
  await expect(page.getByText('host-1 (SchedulingDisabled)')).toBeVisible();
  const others = browserErrors.filter(it => !it.includes('ERR_FAILED'));
  browserErrors.splice(0, Infinity, ...others);
});

test('links a node that is down to its procedure', async ({ open, page }) => {
  await page.route('**/api/stateful-apps/nodes?*', async route => {
    const response = await route.fetch();
    const view = await response.json();
    const items = [{ ...view.items[0], condition: 'NotReady' }];
    await route.fulfill({ response, json: { ...view, items } });
  });
  await open('/stateful-apps/nodes');
  await expect(page.getByText(/a drain cannot finish/)).toBeVisible();
  await page.getByRole('link', { name: 'What to do if a node died' }).click();
  await expect(
    page.getByRole('heading', {
      name: /A node died and its pod is Terminating/,
    }),
  ).toBeVisible();
});

test('sorts 500 nodes by risk, and finds one', async ({ open, page }) => {
  await page.route('**/api/stateful-apps/nodes?*', async route => {
    const response = await route.fetch();
    const view = await response.json();
    const items = Array.from({ length: 500 }, (_, index) => ({
      ...view.items[0],
      name: `host-${index}`,
      zone: `zone-${index % 3}`,
      impact: {
        harm: { 7: 'data-lost', 300: 'none' }[index] ?? 'stays-available',
      },
      replicas: [
        {
          app: 'one/shop/db',
          name: 'db-0',
          role: index === 400 ? undefined : 'primary',
        },
      ],
    }));
    await route.fulfill({ response, json: { ...view, items } });
  });
  await open('/stateful-apps/nodes');
  const names = page.getByRole('rowheader');
  await expect(names).toHaveCount(25);
  await expect(names.first()).toHaveText('host-300');
  await expect(names.nth(1)).toHaveText('host-400');
  await expect(page.getByText('Data lost: 1')).toBeVisible();
  await page.getByRole('button', { name: 'If drained' }).click();
  await expect(names.first()).toHaveText('host-7');
  await page.getByLabel('Find a node or replica').fill('host-499');
  await expect(names).toHaveText(['host-499']);
});
