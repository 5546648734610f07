import { readFileSync } from 'node:fs';
import { AppBoard } from './support/AppBoard';
import { ClusterApi } from './support/ClusterApi';
import { consent, giveReason } from './support/consent';
import { expect, test } from './support/test';

test.use({ viewport: { width: 1280, height: 720 }, actionTimeout: 30_000 });

const entity = name => `/catalog/default/component/${name}`;
const entry = (page, cluster) =>
  page
    .getByRole('navigation', { name: '2 stateful apps' })
    .getByRole('link', { name: new RegExp(`^${cluster}`) });
const replicas = () =>
  Promise.all(
    ['prod', 'staging'].map(it =>
      ClusterApi.create(it).replicas('course', 'web'),
    ),
  );

/** Approves the open plan of `scale`, and waits for its end. */
async function scale(page, cluster, count) {
  const name = `Scale: course/web on ${cluster}`;
  const dialog = page.getByRole('dialog', { name });
  await dialog.getByRole('spinbutton').fill(String(count));
  await expect(dialog).toContainText(`Scale web to ${count}.`);
  for (const risk of await dialog.getByRole('checkbox').all())
    await risk.check();
  if (count === 0) await expect(dialog).toContainText('Type web.');
  await dialog.getByRole('button', { name: 'Show the commands' }).click();
  await expect(dialog).toContainText(
    `Use the kubectl context of cluster ${cluster}.`,
  );
  await giveReason(dialog, 'web', `Only on ${cluster}`);
  await dialog.getByRole('button', { name }).click();
  await expect(
    page.getByRole('region', { name: 'Operation', exact: true }),
  ).toContainText(`web has ${count} replica`, { timeout: 60_000 });
}

async function openScale(page) {
  await page.locator('article > header').getByText('Actions').click();
  await page.getByRole('menuitem', { name: /^Scale/ }).click();
}

test('compares the environments above one board with its PVCs @main', async ({
  page,
  open,
  picture,
  expectAccessible,
}) => {
  await open(`${entity('consul-persistent')}/stateful`);
  await expect(page).toHaveURL(/app=/);
  await entry(page, 'prod').click();
  for (const cluster of ['prod', 'staging'])
    await expect(entry(page, cluster)).toContainText(
      /Healthy · 3 of 3 ready · 1\./,
    );
  await expect(page).toHaveTitle(/course\/consul-persistent on prod/);
  await expect(
    page.getByRole('cell', { name: /data-consul-persistent-2.*GiB.*% used/ }),
  ).toBeInViewport();
  await expectAccessible();
  await page.setViewportSize({ width: 1440, height: 900 });
  await picture('tab', {
    hasChart: true,
    // The README shows this image.
    async prepare() {
      await ClusterApi.create('prod').setSchedule(
        'course',
        'consul-persistent',
        '6h',
      );
      await page
        .getByText('Protected', { exact: true })
        .waitFor({ timeout: 180_000 });
    },
  });
  await page
    .getByRole('button', { name: /Details.*consul-persistent-1/ })
    .click();
  await page.reload();
  await expect(page.getByRole('dialog')).toContainText('consul-persistent-1');
  await page.goBack();
  await expect(entry(page, 'prod')).toHaveAttribute('aria-current', 'true');
});

test('changes the cluster that each kind of link names', async ({
  page,
  open,
  browserErrors,
  expectAccessible,
}) => {
  test.slow();
  await open('/stateful-apps?cluster=staging');
  await page.getByRole('rowheader').getByRole('link', { name: 'web' }).click();
  await openScale(page);
  await scale(page, 'staging', 0);
  expect(await replicas()).toEqual([2, 0]);
  await expect(new AppBoard(page, 'web').state('Stopped')).toBeVisible();
  await expect(
    page.getByRole('link', { name: /^staging web Stopped/ }),
  ).toBeVisible();
  await expect(page.getByText('2 PVCs keep their data.').first()).toBeVisible();
  await expect(page.getByRole('table', { name: 'Kept PVCs' })).toContainText(
    'www-web-1',
  );
  await open(
    '/stateful-apps?cluster=staging&protection=failing,unprotected,unknown',
  );
  await expect(page.getByRole('rowheader', { name: /^web/ })).toBeVisible();

  await open(`${entity('web')}/stateful?repair=scale&replicas=1`);
  await expect(page.getByText('Choose one.')).toBeVisible();
  await entry(page, 'prod').click();
  await scale(page, 'prod', 1);
  expect(await replicas()).toEqual([1, 0]);

  await open(entity('web'));
  await page.getByRole('link', { name: 'course/web on staging' }).click();
  await openScale(page);
  await scale(page, 'staging', 2);
  expect(await replicas()).toEqual([1, 2]);

  await open('/stateful-apps/activity');
  const row = page.getByRole('row', {
    name: /web on prod.*guest.*Only on prod.*Done\. web has/i,
  });
  await expect(row).toBeVisible();
  await expectAccessible();
  await row.getByRole('link', { name: /^Scale/ }).click();
  await openScale(page);
  await scale(page, 'prod', 2);
  expect(await replicas()).toEqual([2, 2]);

  await open(`${entity('web')}/stateful?app=dev/course/web&repair=restart`);
  await expect(
    page.getByText('The link is for course/web on dev'),
  ).toBeVisible();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  // The tab asks whether that app has a page of its own.
  const others = browserErrors.filter(it => !it.includes('/apps/dev/'));
  browserErrors.splice(0, Infinity, ...others);
});

test('finds apps by image, entity and recommendation, and exports them', async ({
  page,
  open,
}) => {
  for (const query of [
    'search=nginx',
    'search=component:consul-persistent',
    'recommendation=NoPersistence',
  ]) {
    await open(`/stateful-apps?${query}`);
    await expect(page.getByRole('rowheader')).toHaveCount(2);
  }
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export' }).click();
  await page.getByRole('menuitem', { name: 'These apps' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(
    /\n"prod","course","consul",.*NoPersistence.*\r\n"staging"/,
  );
});

test('shows an outage elsewhere, keeps the selection, and repairs from the alert', async ({
  page,
  open,
}) => {
  test.slow();
  const [prod, staging] = ['prod', 'staging'].map(it => ClusterApi.create(it));
  const uidIn = async cluster =>
    (await cluster.getPod('course', 'consul-0')).metadata.uid;
  const before = [await uidIn(prod), await uidIn(staging)];
  await open(`${entity('consul')}/stateful?app=prod/course/consul`);
  await expect(entry(page, 'staging')).toContainText('Healthy');
  await Promise.all(
    ['consul-1', 'consul-2'].map(it => staging.losePod('course', it)),
  );
  await expect(entry(page, 'staging')).toContainText('Action required', {
    timeout: 60_000,
  });
  await expect(entry(page, 'prod')).toHaveAttribute('aria-current', 'true');
  await open(`${entity('consul')}/stateful`);
  await expect(page).toHaveURL(/app=staging/);
  await expect(page.getByText(/^for \d+ (s|min)$/)).toBeVisible();

  await expect(async () => {
    await open('/notifications');
    await page
      .getByRole('link', { name: /course\/consul on staging requires/ })
      .click({ timeout: 10_000 });
  }).toPass({ timeout: 120_000 });
  await expect(page).toHaveURL(/app=staging/);
  if (!page.url().includes('repair='))
    await page.getByRole('button', { name: /^Review the repair/ }).click();
  const name = 'Recover from quorum loss: course/consul on staging';
  const dialog = page.getByRole('dialog', { name });
  await expect(dialog).toContainText('Possible data loss', { timeout: 90_000 });
  await consent(dialog, 'consul');
  await dialog.getByRole('button', { name }).click();
  await expect
    .poll(() => uidIn(staging).catch(() => ''), { timeout: 90_000 })
    .not.toBe(before[1]);
  expect(await uidIn(prod)).toBe(before[0]);
});

test('leaves connections for a plan beside three windows of logs', async ({
  page,
  context,
  open,
}) => {
  const logs = '/stateful-apps/prod/course/consul?tab=logs';
  await open(logs);
  for (const other of [await context.newPage(), await context.newPage()]) {
    await other.goto(logs);
    await expect(other.getByText(/agent/).first()).toBeVisible();
  }
  await openScale(page);
  await page.getByRole('spinbutton').fill('2');
  await expect(page.getByRole('dialog')).toContainText('Prechecks');
});

test('puts the broken one of 30 replicas first, and fits a phone', async ({
  page,
  open,
  expectAccessible,
}) => {
  test.slow();
  const prod = ClusterApi.create('prod');
  await prod.scale('course', 'web', 30);
  await expect(() => prod.fillVolume('course', 'www-web-23', 100)).toPass({
    timeout: 180_000,
  });
  await open('/stateful-apps/prod/course/web');
  await expect(page.getByText('29 of 30 replicas are healthy.')).toBeAttached({
    timeout: 120_000,
  });
  await expect(page.getByRole('link', { name: /^PVC / })).toContainText(
    'www-web-23: full',
    { timeout: 90_000 },
  );
  // Rows keep their order while the page is open.
  await page.reload();
  await expect(
    page.getByRole('rowheader', { name: /web-23/ }),
  ).toBeInViewport();
  await page.setViewportSize({ width: 390, height: 800 });
  for (const path of ['', '/prod/course/web?tab=history', '/prod/course/web']) {
    await open(`/stateful-apps${path}`);
    const { x, width } = await page.getByRole('table').last().boundingBox();
    expect(x + width).toBeLessThanOrEqual(390);
    await expectAccessible('main');
  }
  await expect(page.getByRole('rowheader', { name: /web-23/ })).toBeVisible();
});
