import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { scaffolderActionsExtensionPoint } from '@backstage/plugin-scaffolder-node';
import {
  FaultBoundary,
  parseDefaultMetadata,
  preferOwnSettings,
  readDefaultImages,
} from '@stateful-apps/backstage-plugin-common/internal';
import { statefulAppsServiceRef } from '@stateful-apps/backstage-plugin-node';
import { createActions } from './actions/createActions';
import { systemClock } from './lib/wait';

/**
 * Adds the scaffolder actions for stateful apps: create, wait, check, repair,
 * back up, restore and delete.
 *
 * @public
 */
export const scaffolderModuleStatefulApps = createBackendModule({
  pluginId: 'scaffolder',
  moduleId: 'stateful-apps',
  register(env) {
    env.registerInit({
      deps: {
        actions: scaffolderActionsExtensionPoint,
        apps: statefulAppsServiceRef,
        auth: coreServices.auth,
        catalog: catalogServiceRef,
        config: coreServices.rootConfig,
        logger: coreServices.logger,
      },
      async init({ actions, apps, auth, catalog, config: loaded, logger }) {
        const config = preferOwnSettings(loaded);
        const url = config.getOptionalString('app.baseUrl') ?? '';
        const appUrl = url.replace(/\/$/, '');
        const boundary = new FaultBoundary({ config, logger });
        actions.addActions(
          ...createActions({
            apps,
            auth,
            catalog,
            defaults: boundary.attempt('create', () =>
              config.getOptional('statefulApps.create.defaults'),
            ),
            clock: systemClock,
            appUrl,
            defaultImages: boundary.attempt('create', () =>
              readDefaultImages(config),
            ),
            defaultMetadata: parseDefaultMetadata(
              config.getOptional('statefulApps'),
            ),
          }),
        );
      },
    });
  },
});
