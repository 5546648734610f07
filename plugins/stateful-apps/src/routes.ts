import {
  createExternalRouteRef,
  createRouteRef,
} from '@backstage/core-plugin-api';

/** The fleet page. @public */
export const rootRouteRef = createRouteRef({ id: 'stateful-apps' });

/** The tab on an entity's page. @public */
export const entityContentRouteRef = createRouteRef({
  id: 'stateful-apps:entity',
});

/** Where apps are created from templates. @public */
export const createAppRouteRef = createExternalRouteRef({
  id: 'stateful-apps:create',
  optional: true,
  defaultTarget: 'scaffolder.root',
});

/** The form of one template. @public */
export const templateRouteRef = createExternalRouteRef({
  id: 'stateful-apps:template',
  params: ['namespace', 'templateName'],
  optional: true,
  defaultTarget: 'scaffolder.selectedTemplate',
});

/** The path of the tab below an entity's page. */
export const ENTITY_TAB_PATH = '/stateful';
