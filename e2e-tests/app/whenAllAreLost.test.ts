import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expectHealthy } from './support/expectHealthy';
import { expect, test } from './support/test';

// This file is the last one: what it does to the data cannot be undone.
test.setTimeout(900_000);

const TAB = '/catalog/default/component/consul/stateful';
/** Until a server that was lost votes again it takes a minute or more. */
const HEALED = { timeout: 240_000 };
const NOTICED = { timeout: 60_000 };

test('what happens if we lose a pod, two, three', async ({
  open,
  page,
  expectAccessible,
  picture,
}) => {
  const cluster = ClusterApi.create();
  const lose = (...pods: string[]) =>
    Promise.all(pods.map(pod => cluster.losePod('course', pod)));
  await open(TAB);
  const board = new AppBoard(page, 'consul');
  await expectHealthy(board, HEALED);

  await test.step('one: the others carry on, and it comes back by itself', async () => {
    await lose('consul-1');
    const lost = board.identities().nth(1);
    await expect(lost).not.toContainText('Healthy', NOTICED);
    // While its name is still held by the old address.
    await expect(board.cell('Member', 1)).toContainText('not in Raft', NOTICED);
    await expect(board.root).toContainText('Healing');
    await expectAccessible();
    await picture('lost-one');
    await expectHealthy(board, HEALED);
  });

  await test.step('two: the last one has the data, and a person is needed', async () => {
    await lose('consul-1', 'consul-2');
    await expect(board.reason('QuorumLost')).toBeVisible(NOTICED);
    await expect(board.root).toContainText(/consul-0 has .*data/);
    await expect(board.cell('Pod', 2)).toContainText('Running, ready', NOTICED);
    await expectAccessible();
    await picture('lost-two');
    await board.tab('Raft').click();
    await expect(
      board.root.getByRole('table', { name: 'Raft by server' }),
    ).toContainText('empty');
    await expectAccessible();
    await board.root.evaluate(app => app.scrollIntoView());
    await picture('raft');
  });

  await test.step('the timeline tells what happened', async () => {
    const timeline = board.root.getByRole('region', { name: 'Timeline' });
    await board.tab('History').click();
    await expect(timeline.getByRole('table')).toContainText(
      /Action required.*quorum/i,
    );
    await expectAccessible();
    await board.root.evaluate(app => app.scrollIntoView());
    await picture('timeline');
    // What follows is looked at from the top of the page again.
    await open(TAB);
  });

  await test.step('three: a new cluster looks well, and is empty', async () => {
    await lose('consul-0', 'consul-1', 'consul-2');
    await expect(board.reason('(AllLost|RecreatedEmpty)')).toBeVisible(NOTICED);
    await expect(board.cell('Member', 0)).toContainText('voter', NOTICED);
    await expectAccessible();
    await picture('lost-three');
  });
});
