import {
  AppView,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import { callApps } from '../log/callApps';
import { pollUntil } from '../lib/wait';
import { RepairContext } from './RepairContext';

const APPROVAL_POLL_MS = 3_000;

/**
 * Waits until a user has approved a matching repair on the app's page.
 *
 * @param before - ids of the repairs that there were when the task began.
 * @throws Error when time is up.
 */
export async function awaitApproval(
  { ref }: AppView,
  before: readonly string[],
  options: RepairContext & {
    deadline: number;
    matches: (request: RepairRequest) => boolean;
  },
): Promise<RepairRun> {
  const { apps, credentials, signal, clock, deadline, matches } = options;
  const since = clock.now();
  const counts = ({ id, state, endedAt }: RepairRun) =>
    state === 'running' ||
    (!before.includes(id) &&
      // In a task that is tried again, what failed the last time is over.
      (state === 'done' || Date.parse(endedAt ?? '') >= since));
  const approved = await pollUntil(
    async () => {
      const { repairs } = await callApps(
        'Whether the repair was approved is not known',
        () => apps.getRepairs(ref, { credentials, signal }),
      );
      return repairs.find(run => matches(run.request) && counts(run));
    },
    { clock, signal, deadline, intervalMs: APPROVAL_POLL_MS },
  );
  if (approved) return approved;
  throw new Error(
    'Nobody approved the repair in time, and nothing was changed. Run it again once somebody can.',
  );
}
