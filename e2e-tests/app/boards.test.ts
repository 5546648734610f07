import { AppBoard } from './support/AppBoard';
import { expect, test } from './support/test';

test('three Consul servers without volumes: pods, data lost with the container, one leader @main', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/catalog/default/component/consul/stateful');
  const board = new AppBoard(page, 'consul');
  await expect(board.identities()).toHaveText([
    /^consul-0/,
    /^consul-1/,
    /^consul-2/,
  ]);
  for (const ordinal of [0, 1, 2]) {
    await expect(board.cell('Pod', ordinal)).toContainText('Running, ready');
    await expect(board.cell('Node', ordinal)).toContainText('node-');

    await expect(board.cell('Member', ordinal)).toContainText(
      /(leader|follower), voter/,
    );
    await board.inDetails(`consul-${ordinal}`, drawer =>
      expect(drawer).toContainText(/Seen alive by\s*3 of 3/),
    );
  }
  await expect(board.row('Volumes').getByRole('cell')).toHaveText(
    Array(3).fill(/^Has data\s*lost if the container restarts$/),
  );
  await expect(board.row('Member').getByText('leader, voter')).toHaveCount(1);
  await expect(board.state('Healthy')).toBeVisible();
  await expect(board.reason('Healthy')).toHaveCount(0);
  await expect(board.root.getByRole('link', { name: /^Quorum/ })).toContainText(
    '3 of 3 voters',
  );
  await expect(
    board.root.getByRole('img', { name: '2 needed' }).locator('circle'),
  ).toHaveCount(3);
  await expect(board.table).toBeInViewport({ ratio: 1 });
  await expect(board.root).toContainText(/as of \d+ s ago\s*· live/);
  await expectAccessible();
});

test('three Consul servers with PVCs: each bound, with size and StorageClass, surviving the pod @main', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/catalog/default/component/consul-persistent/stateful');
  const board = new AppBoard(page, 'consul-persistent');
  await board.tab('Volumes').click();
  const rows = board.root
    .getByRole('table', { name: 'Volumes' })
    .locator('tbody tr');
  await expect(rows).toHaveCount(3);
  for (const ordinal of [0, 1, 2]) {
    const volumes = rows.nth(ordinal);
    await expect(volumes).toContainText(
      `data-consul-persistent-${ordinal}: Bound`,
    );
    await expect(volumes).toContainText(
      /(survives pod deletion|lost if the node is lost)/,
    );
    await expect(volumes).toContainText(/\d+ ?[GM]i?B/);
  }
  await expectAccessible();
  await picture('volumes');
});

test('two web servers: each serves a page of its own @main', async ({
  open,
  page,
  expectAccessible,
}) => {
  await open('/catalog/default/component/web/stateful');
  const board = new AppBoard(page, 'web');
  await expect(board.identities()).toHaveCount(2);
  for (const ordinal of [0, 1]) {
    await expect(board.cell('Page', ordinal)).toContainText('HTTP 200');
    await expect(board.cell('Volumes', ordinal)).toContainText(
      `www-web-${ordinal} (outlives the pod)`,
    );
    await expect(board.cell('Page', ordinal)).not.toContainText(/differs|same/);
  }
  await expect(board.root.getByText('Data not checked')).toHaveCount(1);
  const hashOf = async (ordinal: number) =>
    (
      await board.inDetails(`web-${ordinal}`, drawer => drawer.innerText())
    ).match(/sha256 \w+/)?.[0];
  expect(await hashOf(0)).toBeDefined();
  expect(await hashOf(0)).not.toBe(await hashOf(1));
  await expectAccessible();
});

test('a volume that is filling up heads the tab and the card', async ({
  open,
  page,
  expectAccessible,
}) => {
  // A real forecast takes ten minutes of samples, so the responses are changed.
  await page.route(/course\/web\/events/, () => {});
  await page.route(/apps\/practice\/course\/web(\?.*)?$/, async route => {
    const json = await (await route.fetch()).json();
    json.verdict.reason = json.identities[1].reason = 'VolumeFilling';
    await route.fulfill({ json });
  });
  await open('/catalog/default/component/web/stateful');
  const board = new AppBoard(page, 'web');
  await expect(board.state('Filling up')).toBeVisible();
  await expect(board.identities()).toHaveText([/Healthy/, /Filling up/]);
  await expectAccessible();
  await open('/catalog/default/component/web');
  await expect(page.getByText('Filling up')).toBeVisible();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('the evidence for a status is one click away', async ({ open, page }) => {
  await open('/catalog/default/component/consul/stateful');
  const board = new AppBoard(page, 'consul');
  await board.root.getByRole('button', { name: /^Evidence/ }).click();
  const facts = board.root.getByRole('table').filter({ hasText: 'Object' });
  await expect(facts.getByRole('row').nth(1)).toContainText(/consul/i);
});

test('the keyboard reaches every value and its source', async ({
  open,
  page,
}) => {
  await open('/catalog/default/component/consul/stateful');
  const board = new AppBoard(page, 'consul');
  // The previous tooltip may still be fading out.
  const source = (text: string) =>
    page.getByRole('tooltip').filter({ hasText: text });
  // This is the last tab stop before the facts.
  await board.root
    .getByRole('button', { name: 'Actions for consul-2' })
    .focus();
  await page.keyboard.press('Tab');
  await expect(source('Consul/consul-0')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(source('Consul/consul-1')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(source('Pod/consul-1')).toBeVisible();
});
