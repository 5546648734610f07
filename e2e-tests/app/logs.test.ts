import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expect, test } from './support/test';

test.setTimeout(240_000);

test('the logs of all replicas are merged, and continue while a pod is replaced', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/catalog/default/component/consul/stateful');
  const board = new AppBoard(page, 'consul');
  const section = board.root.getByRole('region', { name: 'Logs' });
  await board.tab('Logs').click();
  const log = section.getByRole('log');
  const search = section.getByLabel('Filter by text');
  const first = log.getByText('==> Starting Consul agent');
  await search.fill('starting consul agent');
  for (const pod of ['consul-0', 'consul-1', 'consul-2']) {
    await expect(log).toContainText(pod);
  }
  // The logs may still include a pod that another test just replaced.
  const before = await first.count();
  await expectAccessible();

  await ClusterApi.create().deletePod('course', 'consul-1');
  // The replacement pod's log appears from its first line.
  await expect(first).toHaveCount(before + 1, {
    timeout: 60_000,
  });
  for (const note of ['exited', 'started']) {
    await search.fill(note);
    await expect(log).toContainText(`container consul ${note}`);
  }
  await search.fill('');
  await board.root.evaluate(app => app.scrollIntoView());
  await picture('logs');
});

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`in a ${colorScheme} theme`, () => {
    test.use({ colorScheme });

    test('the logs of one replica open from the board', async ({
      open,
      page,
      expectAccessible,
    }) => {
      await open('/catalog/default/component/web/stateful');
      await page.getByRole('button', { name: 'Logs of web-1' }).click();
      const log = page.getByRole('log');
      await expect(log).toBeInViewport();
      await expect(log).toContainText('web-1');
      await expect(log).not.toContainText('web-0');
      await expectAccessible();
      await page.getByLabel('Filter by text').fill('no line has this');
      await expect(log).toHaveText('');
      await expectAccessible();
    });
  });
}
