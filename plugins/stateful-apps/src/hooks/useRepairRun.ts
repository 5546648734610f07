import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { statefulAppsApiRef } from '../api';
import { LiveState } from './live/LiveState';
import { sharedStore } from './live/sharedStore';
import { repairSource } from '../features/repair/useRepairRun';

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
