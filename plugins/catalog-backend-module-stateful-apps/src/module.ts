import {
  coreServices,
  createBackendModule,
  readSchedulerServiceTaskScheduleDefinitionFromConfig,
} from '@backstage/backend-plugin-api';
import {
  catalogProcessingExtensionPoint,
  catalogServiceRef,
} from '@backstage/plugin-catalog-node';
import { statefulAppsServiceRef } from '@stateful-apps/backstage-plugin-node';
import { StatefulAppsEntityProvider } from './StatefulAppsEntityProvider';

/**
 * Provides the components that StatefulSets describe, if
 * `catalog.providers.statefulApps` is configured.
 *
 * @public
 */
export const catalogModuleStatefulApps = createBackendModule({
  pluginId: 'catalog',
  moduleId: 'stateful-apps',
  register(env) {
    env.registerInit({
      deps: {
        apps: statefulAppsServiceRef,
        auth: coreServices.auth,
        catalog: catalogServiceRef,
        config: coreServices.rootConfig,
        logger: coreServices.logger,
        processing: catalogProcessingExtensionPoint,
        scheduler: coreServices.scheduler,
      },
      async init({ config, processing, scheduler, ...deps }) {
        const schedule = config.getOptionalConfig(
          'catalog.providers.statefulApps.schedule',
        );
        if (!schedule) return;
        processing.addEntityProvider(
          new StatefulAppsEntityProvider({
            ...deps,
            runner: scheduler.createScheduledTaskRunner(
              readSchedulerServiceTaskScheduleDefinitionFromConfig(schedule),
            ),
          }),
        );
      },
    });
  },
});
