import {
  LoggerService,
  RootConfigService,
  SchedulerService,
} from '@backstage/backend-plugin-api';
import { Clock } from '../lib/clock';
import { readDuration } from '../lib/durationSettings';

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
  const ms = readDuration(config, 'history.retention');
  await scheduler.scheduleTask({
    id: 'forget-identity-history',
    frequency: { hours: 24 },
    timeout: { minutes: 10 },
    initialDelay: { minutes: 10 },
    scope: 'global',
    fn: async () => {
      const before = new Date(Math.max(0, clock.now() - ms)).toISOString();
      for (const memory of memories) await memory.prune(before);
      logger.debug(`Deleted history older than ${before}`);
    },
  });
}
