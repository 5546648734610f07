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
    };
  };
}
