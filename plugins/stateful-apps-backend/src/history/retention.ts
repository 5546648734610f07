import {
  LoggerService,
  RootConfigService,
  SchedulerService,
} from '@backstage/backend-plugin-api';
import { readDurationFromConfig } from '@backstage/config';
import { durationToMilliseconds } from '@backstage/types';
import { Clock } from '../lib/clock';

const RETENTION_KEY = 'statefulApps.history.retention';

/** A store that can delete records older than a timestamp. */
export interface Prunable {
  prune(before: string): Promise<void>;
}

/** Deletes expired history once a day, in one backend replica. */
export async function scheduleRetention(options: {
  config: RootConfigService;
  scheduler: SchedulerService;
  memories: readonly Prunable[];
  clock: Clock;
  logger: LoggerService;
}): Promise<void> {
  const { config, scheduler, memories, clock, logger } = options;
  const retention = config.has(RETENTION_KEY)
    ? readDurationFromConfig(config, { key: RETENTION_KEY })
    : { days: 30 };
  await scheduler.scheduleTask({
    id: 'forget-identity-history',
    frequency: { hours: 24 },
    timeout: { minutes: 10 },
    initialDelay: { minutes: 10 },
    scope: 'global',
    fn: async () => {
      const since = clock.now() - durationToMilliseconds(retention);
      const before = new Date(since).toISOString();
      for (const memory of memories) await memory.prune(before);
      logger.debug(`Deleted history older than ${before}`);
    },
  });
}
