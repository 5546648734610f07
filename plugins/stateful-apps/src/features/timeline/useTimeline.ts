import { AppRef, TimelineView } from '@stateful-apps/backstage-plugin-common';
import { useCallback, useState } from 'react';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';

/** As many as the backend gives at once. */
const PAGE = 200;

/** The newest entries of a timeline, page by page; fewer where there are no more. */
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
  return { asOf: first.asOf, items, ...(cursor && { nextCursor: cursor }) };
}

/** Entries that are shown at first, and added when older ones are asked for. */
const STEP = 50;

/** What happened to an app, loaded again whenever there is a newer entry. */
export function useTimeline(
  app: AppRef,
  newest = 0,
): QueryResult<TimelineView> & { showOlder(): void } {
  const [count, setCount] = useState(STEP);
  const ask = useCallback(
    (api: StatefulAppsApi, of: AppRef) => loadTimeline(api, of, count),
    [count],
  );
  return {
    ...useAppQuery(app, newest, ask),
    showOlder: () => setCount(count + STEP),
  };
}
