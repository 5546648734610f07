import { CreateAppRequest } from '@stateful-apps/backstage-plugin-common';
import {
  parseBackupSchedule,
  PreflightFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { CronTime } from 'cron';
import { CreateSettings } from '../settings';
import { clusterErrorMessage } from './clusterReads';

/** Whether the requested backup schedule could run; `undefined` if none is requested. */
export async function checkBackups(
  {
    gateway,
    settings,
    signal,
  }: { gateway: CreateGateway; settings: CreateSettings; signal?: AbortSignal },
  { ref, options }: CreateAppRequest,
): Promise<PreflightFacts['backups']> {
  if (options.kind !== 'consul' || !options.backupSchedule) return undefined;
  const schedule = parseBackupSchedule(options.backupSchedule);
  if (schedule.type === 'cron' && !isEverDue(schedule.expression)) {
    return {
      state: 'blocked',
      message: `The cron expression "${schedule.expression}" matches no date. Its fields are minute, hour, day of month, month and day of week.`,
    };
  }
  if (schedule.type === 'off') return undefined;
  if (settings.backupStoreError) {
    return { state: 'blocked', message: settings.backupStoreError };
  }
  try {
    const { tls, acls } = options;
    const { problem } = await gateway.checkBackups(ref, { tls, acls, signal });
    return problem
      ? { state: 'blocked', message: problem }
      : {
          state: 'ready',
          ...('warning' in schedule && { warning: schedule.warning }),
        };
  } catch (error) {
    return { state: 'unknown', message: clusterErrorMessage(error) };
  }
}

/** The input check accepts any five fields, also 30 February or minute 61. */
function isEverDue(expression: string): boolean {
  try {
    new CronTime(expression, 'UTC').sendAt();
    return true;
  } catch {
    return false;
  }
}
