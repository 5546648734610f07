import { identityApiRef } from '@backstage/core-plugin-api';
import {
  createExtensionInput,
  createFrontendPlugin,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import { mockApis, renderTestApp } from '@backstage/frontend-test-utils';
import { homePageWidgetDataRef } from '@backstage/plugin-home-react/alpha';
import { screen } from '@testing-library/react';
import { appView } from '../../__testUtils__/appView';
import { entity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { namedApp } from '../../__testUtils__/namedApp';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import plugin from '../../index';
import { GroupAppsCard } from './GroupAppsCard';

const server = mockServer();

function showGroup(backend: FakeBackend, ownershipEntityRefs: string[] = []) {
  server.use(...backend.handlers);
  return renderWithBackend(<GroupAppsCard />, {
    entity: { ...entity(), kind: 'Group', metadata: { name: 'shop' } },
    apis: [[identityApiRef, mockApis.identity({ ownershipEntityRefs })]],
  });
}

it("lists a group's apps that are not healthy", async () => {
  const backend = new FakeBackend([appView(2), consulQuorumLost()]);
  const { container } = showGroup(backend);
  expect(await screen.findByText(/^Quorum lost/)).toBeInTheDocument();
  expect(screen.queryByText('2 replicas are ready.')).not.toBeInTheDocument();
  expect(screen.queryByText(/incomplete/)).not.toBeInTheDocument();
  expect(backend.listsAsked[0].get('owner')).toBe('group:default/shop');
  await expectNoViolations(container);
});

it('lists a working app whose protection fails', async () => {
  const failing = { state: 'failing', reason: 'The test failed. Fix it.' };
  const bare = { state: 'unprotected', reason: 'Nothing is scheduled.' };
  showGroup(
    new FakeBackend([
      appView(2, { protection: failing }),
      namedApp('bare', { protection: bare }),
    ]),
  );
  expect(await screen.findByText('Protection: Failing')).toBeInTheDocument();
  expect(screen.getByText('The test failed.')).toBeInTheDocument();
  expect(screen.queryByText(/No failure found|Nothing is/)).toBeNull();
});

it.each([
  { loading: true },
  { problems: ['Cannot list clusters.'] },
  { clusters: [{ name: 'prod', state: 'failed' as const, notLive: [] }] },
])('says that the list is incomplete with %j', async more => {
  showGroup(new FakeBackend([appView(2)], more));
  expect(await screen.findByText(/may be incomplete/)).toBeInTheDocument();
});

it.each([
  ['group:default/shop', 'My stateful apps'],
  ['group:default/billing', 'Stateful apps'],
])('for a member of %s has the title %s', async (group, title) => {
  showGroup(new FakeBackend([appView(2)]), [group]);
  await screen.findByText(/No failure found/);
  expect(screen.getByText(title)).toBeInTheDocument();
});

it('lists a deleted app instead of the all-clear', async () => {
  const backend = new FakeBackend([appView(2)]);
  backend.list.deleted = [
    {
      ref: { cluster: 'east', namespace: 'shop', name: 'db' },
      deletedAt: '2026-11-22T10:00:00Z',
      claims: ['data-db-0'],
      volumes: [],
      secrets: [],
      pods: [],
      snapshots: [],
      backups: [],
      unknown: [],
    },
  ];
  showGroup(backend);
  await screen.findByText('shop/db on east was deleted');
  expect(screen.queryByText(/No failure found/)).toBeNull();
});

it('says if more apps need attention than fit', async () => {
  const backend = new FakeBackend([consulQuorumLost()]);
  const [row] = backend.list.items;
  backend.list.items = [...'abcdef'].map(it => ({ ...row, id: `a/b/${it}` }));
  backend.list.counts = {
    healthy: 0,
    healing: 1,
    unknown: 2,
    'needs-person': 6,
  };
  showGroup(backend);
  expect(
    await screen.findByText(
      /In total: Action required 6, Unknown 2, Healing 1\./,
    ),
  ).toBeInTheDocument();
  expect(screen.getAllByText('Action required')).toHaveLength(5);
});

it("is a widget of the home page, with the user's apps", async () => {
  const backend = new FakeBackend([appView(2)]);
  server.use(...backend.handlers);
  const page = PageBlueprint.makeWithOverrides({
    inputs: { widgets: createExtensionInput([homePageWidgetDataRef]) },
    factory: (original, { inputs }) =>
      original({
        path: '/home',
        loader: async () =>
          inputs.widgets[0].get(homePageWidgetDataRef).component,
      }),
  });
  renderTestApp({
    features: [
      plugin,
      createFrontendPlugin({ pluginId: 'home', extensions: [page] }),
    ],
    initialRouteEntries: ['/home'],
    config: { backend: { baseUrl: 'http://localhost:7007' } },
  });
  expect(
    await screen.findByRole('link', { name: 'Show the app' }),
  ).toHaveAttribute('href', '/stateful-apps?mine=true');
  expect(screen.getByText('My stateful apps')).toBeInTheDocument();
  expect(screen.getByText(/No failure found in 1 app/)).toBeInTheDocument();
  expect(
    screen.getByRole('link', { name: '1 app is not protected' }),
  ).toHaveAttribute(
    'href',
    '/stateful-apps?mine=true&protection=failing,unprotected,local,unknown',
  );
  expect(backend.listsAsked[0].get('mine')).toBe('true');
});
