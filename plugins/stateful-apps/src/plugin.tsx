import { discoveryApiRef, fetchApiRef } from '@backstage/core-plugin-api';
import {
  ApiBlueprint,
  createFrontendPlugin,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import { HomePageWidgetBlueprint } from '@backstage/plugin-home-react/alpha';
import StorageIcon from '@material-ui/icons/Storage';
import { statefulAppsApiRef, StatefulAppsClient } from './api';
import { ScopedStyles } from './components/ScopedStyles';
import {
  statefulAppsEntityCard,
  statefulAppsEntityCardIfFound,
  statefulAppsEntityContent,
  statefulAppsGroupCard,
} from './entityExtensions';
import { formFieldExtensions } from './formFieldExtensions';
import { homeWidget } from './homeWidget';
import {
  createAppRouteRef,
  entityContentRouteRef,
  rootRouteRef,
  templateRouteRef,
} from './routes';
import { taskWarningExtension } from './taskWarningExtension';
import { titles } from './translations/titles';

const statefulAppsApi = ApiBlueprint.make({
  params: defineParams =>
    defineParams({
      api: statefulAppsApiRef,
      deps: { discoveryApi: discoveryApiRef, fetchApi: fetchApiRef },
      factory: dependencies => new StatefulAppsClient(dependencies),
    }),
});

const icon = (
  <ScopedStyles>
    <StorageIcon fontSize="inherit" />
  </ScopedStyles>
);

const fleetPage = PageBlueprint.make({
  params: {
    path: '/stateful-apps',
    routeRef: rootRouteRef,
    title: titles.plugin,
    icon,
    loader: () =>
      import('./features/fleet/FleetPage').then(module => (
        <ScopedStyles>
          <module.FleetPage />
        </ScopedStyles>
      )),
  },
});

/**
 * The Stateful Apps plugin: an entity tab and card, the fleet page, and
 * scaffolder fields for creating apps.
 *
 * @public
 */
export const statefulAppsPlugin = createFrontendPlugin({
  pluginId: 'stateful-apps',
  title: titles.plugin,
  icon,
  info: { packageJson: () => import('../package.json') },
  routes: { root: rootRouteRef, entityContent: entityContentRouteRef },
  externalRoutes: { createApp: createAppRouteRef, template: templateRouteRef },
  extensions: [
    statefulAppsApi,
    fleetPage,
    statefulAppsEntityContent,
    statefulAppsEntityCard,
    statefulAppsEntityCardIfFound,
    statefulAppsGroupCard,
    HomePageWidgetBlueprint.make({ params: homeWidget }),
    taskWarningExtension,
    ...formFieldExtensions,
  ],
});
