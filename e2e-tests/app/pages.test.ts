import { Locator } from '@playwright/test';
import { signIn } from '../real-cluster/backend/signIn';
import { switchTo } from './support/switchTo';
import { expect, test } from './support/test';

interface Visit {
  path: string;
  /** What the page shows once it is complete. */
  shows: RegExp;
}

const VISITS: Visit[] = [
  { path: '/', shows: /of \d+ apps/ },
  { path: '/home', shows: /^My stateful apps$/ },
  { path: '/catalog', shows: /^Consul with volumes$/ },
  { path: '/stateful-apps', shows: /of \d+ apps/ },
  { path: '/stateful-apps/setup', shows: /^Cluster practice$/ },
  { path: '/create', shows: /^Consul cluster$/ },
  { path: '/create/tasks', shows: /^Task ID$/ },
  { path: '/create/actions', shows: /^stateful-apps:consul:create$/ },
  { path: '/create/edit', shows: /^Get started by choosing/ },
  { path: '/create/templating-extensions', shows: /^Filters$/ },
  { path: '/catalog-graph', shows: /^Kinds$/ },
  { path: '/docs', shows: /^Stateful apps for Backstage$/ },
  { path: '/tutorial', shows: /Move Consul onto PVCs$/ },
  { path: '/search', shows: /^Kind: |no results were found/ },
  { path: '/notifications', shows: /^Unread notifications/ },
  { path: '/settings', shows: /^Pin Sidebar$/ },
  {
    path: '/settings/auth-providers',
    shows: /^No Authentication Providers$/,
  },
  { path: '/settings/feature-flags', shows: /^No Feature Flags$/ },
  {
    path: '/catalog/default/component/web/kubernetes',
    shows: /^Your Clusters$/,
  },
  { path: '/catalog/default/system/course', shows: /^Consul with volumes$/ },
  { path: '/catalog/default/user/guest', shows: /^Ownership$/ },
  { path: '/catalog/default/group/guests', shows: /^guests members/ },
];

const COLOR_SCHEMES = ['light', 'dark'] as const;

test.describe('axe finds nothing', () => {
  test.beforeAll('the catalog can be searched', async ({ baseURL }) => {
    const headers = { authorization: `Bearer ${await signIn(baseURL!)}` };
    const query = `${baseURL}/api/search/query?types[0]=software-catalog`;
    await expect
      .poll(async () => (await fetch(query, { headers })).status, {
        timeout: 75_000,
      })
      .toBe(200);
  });

  for (const { path, shows } of VISITS) {
    test(`on ${path}`, async ({ open, page, expectAccessible }) => {
      await open(path);
      for (const colorScheme of COLOR_SCHEMES) {
        await switchTo(page, colorScheme);
        await expect(
          page.getByRole('main').getByText(shows).first(),
        ).toBeVisible();
        await expect(page.getByRole('progressbar')).toHaveCount(0);
        await expectAccessible();
      }
    });
  }

  test('on an action under the pointer', async ({
    open,
    page,
    expectAccessible,
  }) => {
    await open('/create/actions');
    await page
      .getByText('stateful-apps:consul:create', { exact: true })
      .hover();
    await expectAccessible();
  });

  test('on the sign-in page', async ({ page, expectAccessible }) => {
    await page.goto('/');
    for (const colorScheme of COLOR_SCHEMES) {
      await switchTo(page, colorScheme);
      await expect(page.getByRole('button', { name: 'Enter' })).toBeVisible();
      await expectAccessible();
    }
  });
});

test('a keyboard gets from the card of a template to its details', async ({
  open,
  page,
}) => {
  await open('/create');
  await page
    .getByRole('button', { name: 'Show template entity details' })
    .first()
    .press('Enter');
  await expect(page).toHaveURL(/\/catalog\/default\/template\//);
});

function pathsOf(links: Locator) {
  return links.evaluateAll(all => all.map(link => link.getAttribute('href')));
}

test('the list above covers every sidebar page and its tabs', async ({
  open,
  page,
}) => {
  const visited = VISITS.map(({ path }) => path);
  await open('/');
  const sidebar = page.getByRole('navigation', { name: 'sidebar nav' });
  await expect(sidebar.getByRole('link', { name: 'Settings' })).toBeVisible();
  const paths = await pathsOf(sidebar.getByRole('link'));
  expect(visited).toEqual(expect.arrayContaining(paths));

  for (const path of ['/create', '/settings']) {
    await open(path);
    const tabs = page.locator('.bui-PluginHeader').getByRole('tab');
    await expect(tabs.first()).toBeVisible();
    // The page's own path opens the first tab.
    const [, ...others] = await pathsOf(tabs);
    expect(visited).toEqual(expect.arrayContaining(others));
  }
});

test("the manual's link to the upgrade script leads to the file", async ({
  open,
  page,
  baseURL,
}) => {
  await open('/docs/node-upgrade');
  const url = `${baseURL}/manual/upgrade-nodes.sh`;
  await expect(
    page.getByRole('link', { name: /^The upgrade script/ }),
  ).toHaveAttribute('href', url);
  expect(await (await page.request.get(url)).text()).toMatch(/^#!/);
});
