import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../../api';
import { errorMessage } from '../../api/saidBy';
import { LiveSource } from '../../live/LiveSource';

const RUNNING_MS = 1_000;
/** One that has ended stays as it is; a page is not open for longer. */
const ENDED_MS = 24 * 60 * 60_000;

/** One repair, asked for each second while it runs. */
export function repairSource(
  api: StatefulAppsApi,
  ref: AppRef,
  id: string,
): LiveSource<RepairRun, never> {
  let isRunning = true;
  return {
    load: async signal => {
      const data = await api.getRepair(ref, id, { signal });
      isRunning = data.state === 'running';
      return { data, revision: 0, lagMs: 0 };
    },
    goneReason: error =>
      (error as { statusCode?: number }).statusCode === 404
        ? errorMessage(error)
        : undefined,
    get pollMs() {
      return isRunning ? RUNNING_MS : ENDED_MS;
    },
  };
}
