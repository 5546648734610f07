import {
  coreServices,
  createBackendModule,
  readSchedulerServiceTaskScheduleDefinitionFromConfig,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import {
  catalogProcessingExtensionPoint,
  catalogServiceRef,
  EntityProvider,
} from '@backstage/plugin-catalog-node';
import {
  FaultBoundary,
  parseAccessRules,
  preferOwnSettings,
} from '@stateful-apps/backstage-plugin-common/internal';
import { statefulAppsServiceRef } from '@stateful-apps/backstage-plugin-node';
import {
  ENTITY_PROVIDER,
  StatefulAppsEntityProvider,
} from './StatefulAppsEntityProvider';
import { TEMPLATE_PROVIDER, TemplateProvider } from './TemplateProvider';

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
      async init({ config: loaded, processing, scheduler, ...deps }) {
        const config = preferOwnSettings(loaded);
        const boundary = new FaultBoundary({ config, logger: deps.logger });
        // A provider with invalid settings stays registered, or the catalog would delete its entities.
        const add = (
          name: string,
          key: string,
          create: (settings: RootConfigService) => EntityProvider,
        ): void => {
          if (boundary.attempt('catalog', () => config.has(key)) === false)
            return;
          processing.addEntityProvider({
            getProviderName: () => name,
            async connect(connection) {
              try {
                await create(config.getConfig(key)).connect(connection);
              } catch (error) {
                boundary.report('catalog', error);
              }
            },
          });
        };
        add(
          TEMPLATE_PROVIDER,
          'catalog.providers.statefulAppsTemplates',
          settings =>
            new TemplateProvider({
              names: settings.getStringArray('names'),
              owner:
                settings.getOptionalString('owner') ??
                parseAccessRules(config.getOptional('statefulApps.access'))
                  ?.adminGroups[0],
              cwd: process.cwd(),
              logger: deps.logger,
            }),
        );
        add(
          ENTITY_PROVIDER,
          'catalog.providers.statefulApps.schedule',
          schedule =>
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
