import {
  LoggerService,
  RootConfigService,
} from '@backstage/backend-plugin-api';
import { readDurationFromConfig } from '@backstage/config';
import { durationToMilliseconds } from '@backstage/types';
import { Clock } from '../clock/Clock';
import { AppStore } from '../state/AppStore';
import { OwnerNotifier } from '../notifications/OwnerNotifier';
import { NoticeStore } from '../notifications/NoticeStore';
import { NotificationService } from './NotificationService';
import { Recipients } from '../notifications/NotificationService';

const ENABLED_KEY = 'statefulApps.notifications.enabled';
const DELAY_KEY = 'statefulApps.notifications.delay';

/** How long a problem must last before owners are notified, in milliseconds. `undefined` if notifications are disabled. */
export function readNotificationDelay(
  config: RootConfigService,
): number | undefined {
  if (config.getOptionalBoolean(ENABLED_KEY) === false) return undefined;
  return durationToMilliseconds(
    config.has(DELAY_KEY)
      ? readDurationFromConfig(config, { key: DELAY_KEY })
      : { minutes: 1 },
  );
}

/** Tells owners what the configuration says, and nothing where it says so; the answer ends it. */
export async function startOwnerNotifications(options: {
  config: RootConfigService;
  apps: AppStore;
  store: NoticeStore;
  notifications: NotificationService;
  owners: Recipients;
  clock: Clock;
  logger: LoggerService;
}): Promise<() => void> {
  const delayMs = readNotificationDelay(options.config);
  if (delayMs === undefined) return () => {};
  const keeper = new OwnerNotifier({ ...options, delayMs });
  await keeper.start();
  return () => keeper.stop();
}
