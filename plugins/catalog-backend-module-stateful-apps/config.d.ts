import { SchedulerServiceTaskScheduleDefinitionConfig } from '@backstage/backend-plugin-api';

export interface Config {
  catalog?: {
    providers?: {
      /**
       * Adds a component for each app that was created through the scaffolder,
       * as described on its StatefulSet. Default: disabled.
       */
      statefulApps?: {
        /** How often the provider reads the StatefulSets. */
        schedule: SchedulerServiceTaskScheduleDefinitionConfig;
      };

      /** Registers templates from the repository's folder `templates`. Default: none. */
      statefulAppsTemplates?: {
        /** The names of their folders. */
        names: string[];
        /** Replaces the `spec.owner` that they ship with. Default: the first of `statefulApps.access.adminGroups`. */
        owner?: string;
      };
    };
  };
}
