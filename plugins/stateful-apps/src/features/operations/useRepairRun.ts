import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { LiveSource } from '../../live/LiveSource';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';

const RUNNING_MS = 1_000;
/** A finished repair does not change, so polling effectively stops. */
const ENDED_MS = 24 * 60 * 60_000;

/** One repair, polled every second while it runs. */
function repairSource(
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

/** One repair, followed for as long as it runs. */
export function useRepairRun(ref: AppRef, id: string): LiveState<RepairRun> {
  const api = useApi(statefulAppsApiRef);
  const store = sharedStore(
    api,
    `repair:${stringifyAppRef(ref)}/${id}`,
    () => ({
      source: repairSource(api, ref, id),
    }),
  );
  return useSyncExternalStore(store.subscribe, store.getState);
}
