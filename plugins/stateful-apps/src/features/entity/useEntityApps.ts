import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { useApi } from '@backstage/core-plugin-api';
import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { listKnownApps } from '../../hooks/listKnownApps';
import { LiveSource, sendTimeOf } from '../../live/LiveSource';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';
import { SINGLE_APP_POLL_MS } from '../../live/pollIntervals';

const POLL_MS = 10_000;
/** Of several apps, only the open one has a stream. */
const SEVERAL_POLL_MS = 3_000;

/**
 * An entity's apps, worst first. Polling is enough: StatefulSets are rarely
 * added or removed.
 */
export function useEntityApps(entity: Entity): LiveState<AppListView> {
  const api = useApi(statefulAppsApiRef);
  const entityRef = stringifyEntityRef(entity);
  const store = sharedStore(api, `entity:${entityRef}`, () => ({
    source: entitySource(api, entityRef),
  }));
  return useSyncExternalStore(store.subscribe, store.getState);
}

function pollMsAfter({ items, problems, loading }: AppListView): number {
  if (items.length > 1) return SEVERAL_POLL_MS;
  const isSettled = items.length === 1 && !problems?.length && !loading;
  return isSettled ? SINGLE_APP_POLL_MS : POLL_MS;
}

function entitySource(
  api: StatefulAppsApi,
  entityRef: string,
): LiveSource<AppListView, never> {
  let pollMs = POLL_MS;
  return {
    load: async signal => {
      const data = await listKnownApps(api, { entityRef }, signal);
      pollMs = pollMsAfter(data);
      return { data, revision: data.revision, ...sendTimeOf(data) };
    },
    get pollMs() {
      return pollMs;
    },
  };
}
