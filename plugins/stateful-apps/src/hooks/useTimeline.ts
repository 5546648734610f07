import { AppRef, TimelineView } from '@stateful-apps/backstage-plugin-common';
import { useCallback, useState } from 'react';
import { StatefulAppsApi } from '../api';
import { loadTimeline } from '../features/timeline/useTimeline';
import { QueryResult, useAppQuery } from './useAppQuery';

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
