import {
  createApiFactory,
  createComponentExtension,
  createPlugin,
  createRoutableExtension,
  discoveryApiRef,
  fetchApiRef,
} from '@backstage/core-plugin-api';
import { createCardExtension } from '@backstage/plugin-home-react';
import { statefulAppsApiRef, StatefulAppsClient } from '../api';
import { homeWidget } from '../homeWidget';
import { entityContentRouteRef, rootRouteRef } from '../routes';

/**
 * The plugin for the old frontend system.
 *
 * @public
 */
export const statefulAppsPlugin = createPlugin({
  id: 'stateful-apps',
  routes: { root: rootRouteRef, entityContent: entityContentRouteRef },
  apis: [
    createApiFactory({
      api: statefulAppsApiRef,
      deps: { discoveryApi: discoveryApiRef, fetchApi: fetchApiRef },
      factory: dependencies => new StatefulAppsClient(dependencies),
    }),
  ],
});

/**
 * The page of all stateful apps; route it at `/stateful-apps`.
 *
 * @public
 */
export const StatefulAppsPage = statefulAppsPlugin.provide(
  createRoutableExtension({
    name: 'StatefulAppsPage',
    component: () =>
      import('./LegacyFleetPage').then(module => module.LegacyFleetPage),
    mountPoint: rootRouteRef,
  }),
);

/**
 * The content of an entity's tab; route it at `/stateful`.
 *
 * @public
 */
export const EntityStatefulContent = statefulAppsPlugin.provide(
  createRoutableExtension({
    name: 'EntityStatefulContent',
    component: () =>
      import('../features/entity/StatefulCard').then(module =>
        module.loadTab(),
      ),
    mountPoint: entityContentRouteRef,
  }),
);

/**
 * The card for the overview page of an entity.
 *
 * @public
 */
export const EntityStatefulCard = statefulAppsPlugin.provide(
  createComponentExtension({
    name: 'EntityStatefulCard',
    component: {
      lazy: () =>
        import('../features/entity/StatefulCard').then(
          module => module.StatefulCard,
        ),
    },
  }),
);

/**
 * A link to the Stateful tab. Place it above the content of the Kubernetes tab.
 *
 * @public
 */
export const StatefulTabLink = statefulAppsPlugin.provide(
  createComponentExtension({
    name: 'StatefulTabLink',
    component: {
      lazy: () =>
        import('../features/entity/StatefulTabLink').then(
          module => module.StatefulTabLink,
        ),
    },
  }),
);

/**
 * The card "My stateful apps" for the home page.
 *
 * @public
 */
export const HomePageStatefulApps = statefulAppsPlugin.provide(
  createCardExtension(homeWidget),
);

/**
 * The card "My stateful apps" for the page of a group.
 *
 * @public
 */
export const EntityGroupStatefulCard = statefulAppsPlugin.provide(
  createComponentExtension({
    name: 'EntityGroupStatefulCard',
    component: {
      lazy: () =>
        import('../features/owned/GroupAppsCard').then(
          module => module.GroupAppsCard,
        ),
    },
  }),
);
