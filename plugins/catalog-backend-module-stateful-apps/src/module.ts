import {
  coreServices,
  createBackendModule,
  readSchedulerServiceTaskScheduleDefinitionFromConfig,
} from '@backstage/backend-plugin-api';
import {
  catalogProcessingExtensionPoint,
  catalogServiceRef,
} from '@backstage/plugin-catalog-node';
import { parseAccessRules } from '@stateful-apps/backstage-plugin-common/internal';
import { statefulAppsServiceRef } from '@stateful-apps/backstage-plugin-node';
import { StatefulAppsEntityProvider } from './StatefulAppsEntityProvider';
import { TemplateProvider } from './TemplateProvider';

/**
 * Provides the components that StatefulSets describe, if
 * `catalog.providers.statefulApps` is configured, and the templates of
 * `catalog.providers.statefulAppsTemplates`.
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
        const templates = config.getOptionalConfig(
          'catalog.providers.statefulAppsTemplates',
        );
        if (templates) {
          const [admin] =
            parseAccessRules(config.getOptional('statefulApps.access'))
              ?.adminGroups ?? [];
          processing.addEntityProvider(
            new TemplateProvider({
              names: templates.getStringArray('names'),
              owner: templates.getOptionalString('owner') ?? admin,
              cwd: process.cwd(),
              logger: deps.logger,
            }),
          );
        }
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
