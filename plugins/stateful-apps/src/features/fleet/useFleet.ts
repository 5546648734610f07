import { useApi } from '@backstage/core-plugin-api';
import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { AppListQuery, statefulAppsApiRef } from '../../api';
import { LiveState } from '../../live/LiveState';
import { LiveStore, MAX_STREAMS } from '../../live/LiveStore';
import { StreamSlots } from '../../api/StreamSlots';
import { FleetData } from './fleetData';
import { FleetList } from './FleetList';

/** Changes come in bursts; the list is loaded again once for all of them. */
const RELOAD_DELAY_MS = 1_500;
/** The same interval as polling. */
const AWAITED_DELAY_MS = 5_000;

/** The apps that match a query, live. */
export function useFleet(query: AppListQuery): {
  state: LiveState<FleetData>;
  /** Sorts the rows again. */
  sortAgain: () => void;
  /** Adds the next rows. */
  showMore: () => void;
} {
  const api = useApi(statefulAppsApiRef);
  const queryKey = JSON.stringify(query);
  const { list, store } = useMemo(() => {
    const fleetList = new FleetList(api, JSON.parse(queryKey) as AppListQuery);
    // The store is not shared and streams are scarce, so close the stream at
    // once.
    const options = {
      source: fleetList,
      lingerMs: 0,
      slots: new StreamSlots(MAX_STREAMS, true),
    };
    return { list: fleetList, store: new LiveStore(options) };
  }, [api, queryKey]);
  const state = useSyncExternalStore(store.subscribe, store.getState);

  const data = state.status === 'live' ? state.data : undefined;
  useReload(store, data?.outdatedSince, RELOAD_DELAY_MS);
  useReload(store, data?.awaited, AWAITED_DELAY_MS);

  return useMemo(
    () => ({
      state,
      sortAgain: () => {
        list.sortAgain();
        store.reload();
      },
      showMore: () => {
        list.showMore();
        store.reload();
      },
    }),
    [state, list, store],
  );
}

/** Reloads `delayMs` after `reason` is set or changes. */
function useReload(
  store: { reload(): void },
  reason: unknown,
  delayMs: number,
): void {
  useEffect(() => {
    if (reason === undefined) return undefined;
    const timer = setTimeout(() => store.reload(), delayMs);
    return () => clearTimeout(timer);
  }, [store, reason, delayMs]);
}
