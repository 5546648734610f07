import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { expectHealthy } from './support/expectHealthy';
import {
  chooseForRepair,
  consentInForm,
  createTask,
} from './support/recoveryForms';
import { TemplateForm } from './support/TemplateForm';
import { expect, test } from './support/test';

test.setTimeout(1_200_000);

const TAB = '/catalog/default/component/consul/stateful';
/** A lost server takes a minute or more to become a voter again. */
const HEALED = { timeout: 240_000 };
const KEY = 'a-key/kept';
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
  await cluster.putKey('course', 'consul-0', KEY, 'yes');
  const form = new TemplateForm(page);
  const expectResult = async (text: RegExp) => {
    const result = await createTask(page);
    await expect(result).toContainText(text);
    await expect(result.getByRole('link').last()).toHaveAttribute(
      'href',
      /\/practice\/course\/consul$/,
    );
    await expect(result).toContainText(/Status: Heal\w+\. .*\.\s*$/);
    // Only screen readers get this text of each link.
    const words = (await result.innerText()).replace(
      /\s*, Opens in a new window/g,
      '',
    );
    expect(words.split(/\s+/).length, words).toBeLessThanOrEqual(80);
    await expect
      .poll(() => cluster.getKey('course', 'consul-2', KEY))
      .toBe('yes');
  };

  await test.step('one: the others continue, and it recovers automatically', async () => {
    await lose('consul-1');
    const lost = board.identities().nth(1);
    await expect(lost).not.toContainText('Healthy', NOTICED);
    // Checked while the old address still holds the server's name.
    await expect(board.cell('Member', 1)).toContainText('not in Raft', NOTICED);
    await expect(board.root).toContainText('Healing');
    await expectAccessible();
    await expectHealthy(board, HEALED);
  });

  await test.step('two: the last server has the data, and action is required', async () => {
    // Consul refuses the backup at a quorum loss if its last entry changed the peers.
    await cluster.putKey('course', 'consul-0', KEY, 'yes');
    await lose('consul-1', 'consul-2');
    await expect(board.reason('QuorumLost')).toBeVisible(NOTICED);
    await expect(board.root).toContainText('Do not delete or restart consul-0');
    await expect(board.row('Volumes').getByRole('cell')).toHaveText(
      [/^Only copy/, /^Empty/, /^Empty/],
      NOTICED,
    );
    await expect(
      board.root.getByRole('img', { name: '2 needed' }).locator('circle'),
    ).toHaveCount(1);
    await expect(board.cell('Pod', 2)).toContainText('Running, ready', NOTICED);
    await expect(board.cell('Member', 2)).toContainText('not in Raft', NOTICED);
    await expect(board.cell('Member', 0)).not.toContainText('leader,', NOTICED);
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

  await test.step('the timeline shows what happened', async () => {
    const timeline = board.root.getByRole('region', { name: 'Timeline' });
    await board.tab('History').click();
    await expect(timeline.getByRole('table')).toContainText(
      /Action required.*quorum/i,
    );
    await expectAccessible();
    await board.root.evaluate(app => app.scrollIntoView());
    await picture('timeline');
  });

  await test.step('the repair template brings the quorum back', async () => {
    await chooseForRepair(page, 'course/consul');
    await form.next();
    await consentInForm(page, 'consul');
    await picture('repair-template');
    await expectAccessible();
    await expectResult(/Recovered the data of consul-0.*lost/s);
    await open(`${TAB}?tab=backups`);
    await page.getByRole('button', { name: 'Back up now' }).click();
    await expect(board.root).toContainText('stored and verified', NOTICED);
    await open(TAB);
  });

  await test.step('three: a new cluster looks healthy but is empty', async () => {
    await lose('consul-0', 'consul-1', 'consul-2');
    await expect(board.reason('(AllLost|RecreatedEmpty)')).toBeVisible(NOTICED);
    // A new server that has met an old one bootstraps about 90 seconds later.
    await expect(board.cell('Member', 0)).toContainText('voter', HEALED);
    await expect(board.cell('Volumes', 0)).toContainText(
      'Started empty',
      NOTICED,
    );
    await expectAccessible();
  });

  await test.step('the repair template fails, and names the restore', async () => {
    await chooseForRepair(page, 'course/consul');
    await form.next();
    await expect(await createTask(page)).toContainText(
      /All data was lost.*Restore a backup.*Open course\/consul on practice/s,
    );
  });

  await test.step('its form leads to the restore template, which brings the data back', async () => {
    await chooseForRepair(page, 'course/consul');
    await page.locator('a[href*=restore-consul-cluster]').click();
    await expect(
      page.getByRole('button', { name: /^Backup.*\d keys?$/ }),
    ).toBeVisible();
    await expectAccessible();
    await form.next();
    await expect(page.getByRole('row', { name: KEY })).toContainText(
      'adds it',
      NOTICED,
    );
    await consentInForm(page, 'consul');
    await expectAccessible();
    await expectResult(/was restored.*lost/s);
  });
});
