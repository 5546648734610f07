import { AuthService } from '@backstage/backend-plugin-api';
import {
  DefaultImages,
  ObjectMetadata,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';

/** The dependencies that all actions share. */
export interface ActionDependencies {
  apps: StatefulAppsService;
  /** Gives the scaffolder's own credentials, which outlast the user's. */
  auth?: AuthService;
  /** The value of `statefulApps.create.defaults`, for `mode: render` with `useDefaults`. */
  defaults?: unknown;
  /** Base URL of the frontend. A task's log links only absolute URLs. */
  appUrl?: string;
  /** For `mode: render`, which never reaches the backend. */
  defaultImages?: DefaultImages;
  /** For `mode: render` with `useDefaults`. */
  defaultMetadata?: ObjectMetadata;
}
