import { AppBoard } from './support/AppBoard';
import { expectHealthy } from './support/expectHealthy';
import { expect, test } from './support/test';

test('what if two of three servers without volumes are lost, told before it happens', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/catalog/default/component/consul/stateful');
  const board = new AppBoard(page, 'consul');
  await expectHealthy(board, { timeout: 60_000 });
  const section = board.root.getByRole('region', { name: 'What if' });
  await section.getByRole('button', { name: 'Ask what would happen' }).click();
  await section.getByRole('checkbox', { name: 'consul-1' }).check();
  await section.getByRole('button', { name: 'Show what would happen' }).click();
  await expect(section).toContainText(/Quorum lost\. The quorum is lost/);
  await expect(
    section.getByRole('table').getByRole('row').nth(1),
  ).toContainText('1 of 3 there, 2 needed');
  await section
    .getByRole('button', { name: /order in which to drain/ })
    .click();
  const order = section.getByRole('table', { name: /order to drain/ });
  // The leader's node is the last one.
  await expect(order.getByRole('row').nth(3)).toContainText('the leader is on');
  await section.scrollIntoViewIfNeeded();
  await expectAccessible();
  await picture('what-if');
});

test('where the pods are, and what keeps them apart', async ({
  open,
  page,
}) => {
  await open('/catalog/default/component/consul-persistent/stateful');
  const { root } = new AppBoard(page, 'consul-persistent');
  const section = root.getByRole('region', { name: 'Places' });
  await expect(section).toContainText('Kept apart. No two pods may share');
  for (const ordinal of [0, 1, 2]) {
    await expect(
      section.getByRole('row', { name: `consul-persistent-${ordinal}` }),
    ).toContainText('pod, volume');
  }
});
