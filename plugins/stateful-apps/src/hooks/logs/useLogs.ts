import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { statefulAppsApiRef } from '../../api';
import { LiveState } from '../live/LiveState';
import { sharedStore } from '../live/sharedStore';
import { LogData } from './LogData';
import { logSource } from '../../features/logs/useLogs';

/** The logs of an app, live; `previous` are those before the last restart of each container. */
export function useLogs(ref: AppRef, previous: boolean): LiveState<LogData> {
  const api = useApi(statefulAppsApiRef);
  const key = `logs:${previous}:${stringifyAppRef(ref)}`;
  const store = sharedStore(api, key, () => ({
    source: logSource(api, ref, previous),
  }));
  return useSyncExternalStore(store.subscribe, store.getState);
}
