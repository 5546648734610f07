import {
  createExtensionTester,
  renderTestApp,
} from '@backstage/frontend-test-utils';
import {
  coreExtensionData,
  createFrontendPlugin,
  createRouteRef,
  createSubRouteRef,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import {
  EntityCardBlueprint,
  EntityContentBlueprint,
} from '@backstage/plugin-catalog-react/alpha';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { FormFieldBlueprint } from '@backstage/plugin-scaffolder-react/alpha';
import { screen } from '@testing-library/react';
import { catalogApiRef, entityRouteRef } from '@backstage/plugin-catalog-react';
import { appList } from './__testUtils__/appList';
import { consulEntity, entity } from './__testUtils__/entity';
import { FakeBackend } from './__testUtils__/FakeBackend';
import { mockServer } from './__testUtils__/mockServer';
import { allScenes } from './__testUtils__/scenes';
import { NotFound } from './features/entity/NotFound';
import plugin from './index';

describe('the plugin', () => {
  const server = mockServer();

  it('has a fleet page', async () => {
    server.use(...new FakeBackend(allScenes()).handlers);
    renderTestApp({
      features: [plugin],
      initialRouteEntries: ['/stateful-apps'],
      mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef },
      config: { backend: { baseUrl: 'http://localhost:7007' } },
    });
    expect(
      await screen.findByRole('table', { name: 'Stateful apps' }),
    ).toBeInTheDocument();
  });

  it('has a page for each app', async () => {
    server.use(...new FakeBackend(allScenes()).handlers);
    renderTestApp({
      features: [plugin],
      initialRouteEntries: ['/stateful-apps/practice/course/single'],
      mountedRoutes: { '/catalog/:namespace/:kind/:name': entityRouteRef },
      config: { backend: { baseUrl: 'http://localhost:7007' } },
    });
    expect(
      await screen.findByRole('table', { name: 'Replicas of single' }),
    ).toBeInTheDocument();
    expect(
      screen.getByRole('link', { name: 'All stateful apps' }),
    ).toHaveAttribute('href', '/stateful-apps');
  });

  it('links from an entity without an app to the templates', async () => {
    server.use(...new FakeBackend([]).handlers);
    const pageOf = (pluginId: string, path: string, element: JSX.Element) => {
      const routeRef = createRouteRef();
      const selectedTemplate = createSubRouteRef({
        path: '/:namespace/:templateName',
        parent: routeRef,
      });
      const loader = async () => element;
      return createFrontendPlugin({
        pluginId,
        routes: { root: routeRef, selectedTemplate },
        extensions: [
          PageBlueprint.make({ params: { path, routeRef, loader } }),
        ],
      });
    };
    const template = {
      ...entity(),
      kind: 'Template',
      metadata: { name: 'nginx-with-identities' },
    };
    renderTestApp({
      apis: [[catalogApiRef, catalogApiMock({ entities: [template] })]],
      features: [
        plugin,
        pageOf('scaffolder', '/templates', <div />),
        pageOf(
          'tab',
          '/tab',
          <NotFound entity={consulEntity} list={appList([])} />,
        ),
      ],
      initialRouteEntries: ['/tab'],
    });
    expect(
      await screen.findByRole('link', { name: 'Create one from a template' }),
    ).toHaveAttribute('href', '/templates');
    expect(
      await screen.findByRole('link', { name: /^Create an nginx StatefulSet/ }),
    ).toHaveAttribute('href', '/templates/default/nginx-with-identities');
  });

  it.each([
    ['cluster-namespace-picker', 'ClusterNamespacePicker'],
    ['backup-picker', 'StatefulAppBackupPicker'],
    ['plan-review', 'StatefulAppPlanReview'],
    ['stateful-app-picker', 'StatefulAppPicker'],
    ['owner-picker', 'StatefulAppOwnerPicker'],
    ['storage-class-picker', 'StorageClassPicker'],
    ['identity-pages-picker', 'IdentityPagesPicker'],
    ['image', 'StatefulAppImage'],
    ['preflight-review', 'PreflightReview'],
  ] as const)('has the form field %s', async (name, field) => {
    const extension = createExtensionTester(
      plugin.getExtension(`scaffolder-form-field:stateful-apps/${name}`),
    );
    const load = extension.get(FormFieldBlueprint.dataRefs.formFieldLoader);
    expect(await load()).toMatchObject({ name: field });
  });

  it('has a tab for all components, and for other entities with one of the annotations', () => {
    const tab = createExtensionTester(
      plugin.getExtension('entity-content:stateful-apps'),
    );
    expect(tab.get(coreExtensionData.routePath)).toBe('/stateful');
    expect(tab.get(EntityContentBlueprint.dataRefs.title)).toBe('Stateful');
    const filter = tab.get(EntityContentBlueprint.dataRefs.filterFunction)!;
    expect(filter(consulEntity)).toBe(true);
    expect(filter(entity({ 'backstage.io/kubernetes-id': 'x' }))).toBe(true);
    expect(filter(entity())).toBe(true);
    expect(filter({ ...entity(), kind: 'Resource' })).toBe(false);
    expect(filter({ ...consulEntity, kind: 'Resource' })).toBe(true);
  });

  it('has a card for entities with one of the annotations only', () => {
    const card = createExtensionTester(
      plugin.getExtension('entity-card:stateful-apps'),
    );
    const filter = card.get(EntityCardBlueprint.dataRefs.filterFunction)!;
    expect(filter(consulEntity)).toBe(true);
    expect(filter(entity())).toBe(false);
  });

  it('lets an app choose which entities have the tab', () => {
    const tab = createExtensionTester(
      plugin.getExtension('entity-content:stateful-apps'),
      { config: { filter: { 'spec.type': 'service' } } },
    );
    const filter = tab.get(EntityContentBlueprint.dataRefs.filterFunction)!;
    expect(filter(entity())).toBe(true);
    expect(filter({ ...consulEntity, spec: { type: 'library' } })).toBe(false);
  });
});
