import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { AppListQuery, StatefulAppsApi } from '../api';
import { documentVisibility, systemClock, whenVisible } from '../live/browser';

const PAUSE_MS = 1_000;

/**
 * Lists apps. Retries while a backend that has just started is still loading
 * and has no apps yet.
 */
export async function listKnownApps(
  api: StatefulAppsApi,
  query: AppListQuery,
  signal: AbortSignal,
): Promise<AppListView> {
  for (;;) {
    const list = await api.listApps(query, { signal });
    if (!list.loading || list.items.length > 0) return list;
    await systemClock.sleep(PAUSE_MS, signal);
    await whenVisible(documentVisibility, signal);
  }
}
