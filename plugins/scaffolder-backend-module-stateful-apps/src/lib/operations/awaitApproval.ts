import {
  AppView,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { callApps } from '../errors';
import { pollUntil } from '../wait';
import { readProgress, RepairContext } from './context';

const APPROVAL_POLL_MS = 3_000;

/**
 * Waits until a user has approved a matching repair on the app's page.
 *
 * @param before - IDs of the repairs that had ended when the task began.
 * @throws Error on timeout.
 */
export async function awaitApproval(
  { ref }: Pick<AppView, 'ref'>,
  before: readonly string[],
  options: RepairContext & {
    deadline: number;
    matches: (request: RepairRequest) => boolean;
  },
): Promise<RepairRun> {
  const { apps, clock, matches } = options;
  const since = clock.now();
  const counts = ({ id, state, endedAt }: RepairRun) =>
    state === 'running' ||
    (!before.includes(id) &&
      // A retried task ignores the repair that failed in its previous attempt.
      (state === 'done' || Date.parse(endedAt ?? '') >= since));
  const approved = await pollUntil(
    async () => {
      const { repairs } = await callApps(
        'Cannot check whether the repair was approved',
        () => readProgress(options, it => apps.getRepairs(ref, it)),
      );
      return repairs.find(run => matches(run.request) && counts(run));
    },
    { ...options, intervalMs: APPROVAL_POLL_MS },
  );
  if (approved) return approved;
  throw new Error(
    'The repair was not approved in time. Nothing was changed. Run the task again when an approver is available.',
  );
}
