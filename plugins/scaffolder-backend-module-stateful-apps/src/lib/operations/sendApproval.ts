import {
  AppRef,
  RepairApproval,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { callApps } from '../errors';
import { pollUntil } from '../wait';
import { TaskContext } from './context';
import { runPath } from './links';

/** The approval's ID makes it safe to send again while the backend restarts. */
const RESEND_MS = 60_000;

/**
 * Starts a run as the task's user.
 *
 * @throws CallError if the backend refuses the approval, or does not answer.
 */
export async function sendApproval(
  ref: AppRef,
  approval: RepairApproval & { id: string },
  context: TaskContext,
): Promise<RepairRun> {
  const { apps, clock, credentials, tracker } = context;
  const run = await pollUntil(
    () =>
      callApps('The approval failed', () =>
        tracker.start(
          // Without the signal: a cancelled task must learn whether its run has started.
          () => apps.approveRepair(ref, approval, { credentials }),
          runPath(ref, approval.id),
        ),
      ),
    { ...context, intervalMs: 3_000, deadline: clock.now() + RESEND_MS },
  );
  return run!;
}
