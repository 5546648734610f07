import { AppBoard } from './support/AppBoard';
import { expectHealthy } from './support/expectHealthy';
import { expect, test } from './support/test';

test('forecasts the loss of two of three servers without volumes', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/catalog/default/component/consul/stateful');
  const board = new AppBoard(page, 'consul');
  await expectHealthy(board, { timeout: 60_000 });
  const section = board.root.getByRole('region', { name: 'What if' });
  await board.tab('What if').click();
  await section.getByRole('checkbox', { name: 'consul-1' }).check();
  await section.getByRole('button', { name: 'Run the forecast' }).click();
  await expect(section).toContainText(/Quorum lost\. .*quorum/i);
  await expect(
    section.getByRole('table').getByRole('row').nth(1),
  ).toContainText('1 of 3 alive, 2 needed');
  await section.getByRole('button', { name: /node drain order/ }).click();
  const order = section.getByRole('table', { name: /drain order/ });
  // The leader's node is the last one.
  await expect(order.getByRole('row').nth(3)).toContainText('runs the leader');
  await board.root.evaluate(app => app.scrollIntoView());
  await expectAccessible();
  await picture('what-if');
});

test('checks on request whether the recovery would work', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  await open('/catalog/default/component/consul/stateful?tab=what-if');
  const section = page.getByRole('region', {
    name: 'Would the recovery work?',
  });
  const button = section.getByRole('button', { name: 'Check now' });
  await button.click({ timeout: 60_000 });
  await expect(section).toContainText(
    'A majority of servers is lost: No obstacle found',
  );
  await expect(section).toContainText('Checked at');
  await expect(button).toBeEnabled();
  await button.scrollIntoViewIfNeeded();
  await expectAccessible();
  await picture('recovery-check');
});

test('shows pod placement and whether the spread is enforced', async ({
  open,
  page,
}) => {
  await open(
    '/catalog/default/component/consul-persistent/stateful?tab=config',
  );
  const { root } = new AppBoard(page, 'consul-persistent');
  const section = root.getByRole('region', { name: 'Placement' });
  await expect(section).toContainText(/Spread enforced\. \w+/);
  for (const ordinal of [0, 1, 2]) {
    await expect(
      section.getByRole('row', { name: `consul-persistent-${ordinal}` }),
    ).toContainText('pod, volume');
  }
});
