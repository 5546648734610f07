import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';

/** The dependencies that all actions share. */
export interface ActionDependencies {
  apps: StatefulAppsService;
}
