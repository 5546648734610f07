import { AuthService } from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  DefaultImages,
  ObjectMetadata,
} from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/wait';

/** The dependencies that all actions share. */
export interface ActionDependencies {
  apps: StatefulAppsService;
  catalog: CatalogService;
  clock: Clock;
  /** Gives the scaffolder's own credentials, which outlast the user's. */
  auth?: AuthService;
  /** The value of `statefulApps.create.defaults`, for `mode: render` with `useDefaults`. */
  defaults?: unknown;
  /** Base URL of the frontend. A task's log links only absolute URLs. */
  appUrl: string;
  /** For `mode: render`, which never reaches the backend. */
  defaultImages?: DefaultImages;
  /** For `mode: render` with `useDefaults`. */
  defaultMetadata?: ObjectMetadata;
}
