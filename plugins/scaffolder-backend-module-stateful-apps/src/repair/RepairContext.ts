import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../wait/Clock';

/** What a step needs to plan and follow repairs in the name of whoever started the task. */
export interface RepairContext {
  apps: StatefulAppsService;
  credentials: BackstageCredentials;
  clock: Clock;
  logger: LoggerService;
  signal?: AbortSignal;
}
