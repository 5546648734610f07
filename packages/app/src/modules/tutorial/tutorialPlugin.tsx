import {
  createFrontendPlugin,
  createRouteRef,
  PageBlueprint,
} from '@backstage/frontend-plugin-api';
import LibraryBooksIcon from '@material-ui/icons/LibraryBooks';
import SchoolIcon from '@material-ui/icons/School';

/** Shows the tutorial and the manual without TechDocs, which requires MkDocs on the host. */
export const tutorialPlugin = createFrontendPlugin({
  pluginId: 'tutorial',
  extensions: [
    PageBlueprint.make({
      params: {
        path: '/tutorial',
        title: 'Tutorial',
        icon: <SchoolIcon fontSize="inherit" />,
        routeRef: createRouteRef(),
        loader: () =>
          import('./ManualPage').then(it => <it.ManualPage home="tutorial" />),
      },
    }),
    PageBlueprint.make({
      name: 'docs',
      params: {
        path: '/docs',
        title: 'Docs',
        icon: <LibraryBooksIcon fontSize="inherit" />,
        routeRef: createRouteRef(),
        loader: () =>
          import('./ManualPage').then(it => <it.ManualPage home="index" />),
      },
    }),
  ],
});
