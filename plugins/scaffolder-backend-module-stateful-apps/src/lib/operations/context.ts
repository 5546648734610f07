import {
  AuthService,
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { isSignInExpired } from '../errors';
import { Clock } from '../wait';
import { RunTracker } from './RunTracker';

/**
 * What a step needs to plan and follow repairs on behalf of the task's user.
 */
export interface RepairContext {
  apps: StatefulAppsService;
  credentials: BackstageCredentials;
  auth?: AuthService;
  clock: Clock;
  logger: LoggerService;
  signal?: AbortSignal;
}

/** What a step needs to start a run at most once. */
export interface TaskContext extends RepairContext {
  /** Base URL of the frontend. A task's log links only absolute URLs. */
  appUrl: string;
  ctx: Pick<
    ActionContext<JsonObject>,
    'checkpoint' | 'isDryRun' | 'secrets' | 'task'
  >;
  tracker: RunTracker;
}

/** Reads the progress of what the user has started, also after their token has expired. Never use it for anything else. */
export function readProgress<T>(
  { auth, credentials, signal }: RepairContext,
  read: (options: {
    credentials: BackstageCredentials;
    signal?: AbortSignal;
  }) => Promise<T>,
): Promise<T> {
  return read({ credentials, signal }).catch(async error => {
    if (!auth || !isSignInExpired(error)) throw error;
    return read({ credentials: await auth.getOwnServiceCredentials(), signal });
  });
}
