import { AppRef, TimelineView } from '@stateful-apps/backstage-plugin-common';
import { useCallback, useState } from 'react';
import { StatefulAppsApi } from '../../../api';
import { QueryResult, useAppQuery } from '../../../hooks/useAppQuery';

/** The backend's maximum page size. */
const PAGE = 200;

/** Loads up to `count` of the newest entries, page by page. */
export async function loadTimeline(
  api: StatefulAppsApi,
  app: AppRef,
  count: number,
): Promise<TimelineView> {
  const first = await api.getTimeline(app, { limit: Math.min(PAGE, count) });
  const items = [...first.items];
  let cursor = first.nextCursor;
  while (cursor && items.length < count) {
    const limit = Math.min(PAGE, count - items.length);
    const page = await api.getTimeline(app, { limit, cursor });
    items.push(...page.items);
    cursor = page.nextCursor;
  }
  const { asOf, scheduledRuns } = first;
  return { asOf, items, scheduledRuns, ...(cursor && { nextCursor: cursor }) };
}

/** How many entries are shown at first, and added by "Show older entries". */
const STEP = 50;

/** An app's timeline, reloaded whenever there is a newer entry. */
export function useTimeline(
  app: AppRef,
  newest: string | number = 0,
): QueryResult<TimelineView> & { showOlder(): void } {
  const [count, setCount] = useState(STEP);
  const load = useCallback(
    (api: StatefulAppsApi, of: AppRef) => loadTimeline(api, of, count),
    [count],
  );
  return {
    ...useAppQuery(app, newest, load),
    showOlder: () => setCount(count + STEP),
  };
}
