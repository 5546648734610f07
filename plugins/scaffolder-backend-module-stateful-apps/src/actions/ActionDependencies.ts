import {
  DefaultImages,
  ObjectMetadata,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';

/** The dependencies that all actions share. */
export interface ActionDependencies {
  apps: StatefulAppsService;
  /** Base URL of the frontend. A task's log links only absolute URLs. */
  appUrl?: string;
  /** For `mode: render`, which never reaches the backend. */
  defaultImages?: DefaultImages;
  /** For `mode: render` with `useDefaults`. */
  defaultMetadata?: ObjectMetadata;
}
