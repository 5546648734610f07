import { AuditorService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { planIdOf } from '../admission';
import { RepairLock } from '../lock/RepairLock';

/** Runs a task of a repair within an audit event. */
export type RunAuditor = <T>(
  run: RepairRun,
  about: { actionType: string; step?: number; state?: string },
  task: () => Promise<T>,
) => Promise<T>;

export function runAuditor(
  auditor: AuditorService,
  lock: RepairLock,
): RunAuditor {
  return async (run, about, task) => {
    const event = await auditor.createEvent({
      eventId: 'app-repair',
      severityLevel: 'medium',
      meta: {
        ...about,
        app: { ...run.ref },
        repair: run.id,
        planId: planIdOf(run.plan),
        fence: lock.hold.fence,
        initiator: run.approvedBy,
      },
    });
    try {
      const result = await task();
      await event.success();
      return result;
    } catch (error) {
      await event.fail({ error: toError(error) });
      throw error;
    }
  };
}
