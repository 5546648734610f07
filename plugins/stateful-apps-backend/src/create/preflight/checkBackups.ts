import { CreateAppRequest } from '@stateful-apps/backstage-plugin-common';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { PreflightFacts } from '@stateful-apps/engine/create';
import { parseSchedule } from '../../lib/schedule';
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
  const schedule = parseSchedule(options.backupSchedule);
  if (schedule.type === 'invalid')
    return { state: 'invalid', message: schedule.error };
  if (schedule.type === 'off') return undefined;
  if (settings.backupStoreError) {
    return { state: 'blocked', message: settings.backupStoreError };
  }
  try {
    const { tls, acls } = options;
    const { problem } = await gateway.checkBackups(ref, { tls, acls, signal });
    return problem
      ? { state: 'blocked', message: problem }
      : { state: 'ready' };
  } catch (error) {
    return { state: 'unknown', message: clusterErrorMessage(error) };
  }
}
