import {
  AppView,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { useEffect } from 'react';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';

/** The repair that runs, of which an app has one at a time. */
export function runningRepair(
  repairs: RepairsView | undefined,
): RepairRun | undefined {
  return repairs?.repairs.find(({ state }) => state === 'running');
}

/** While one runs; another replica of the backend may be the one that knows when it ends. */
const AGAIN_MS = 10_000;

const ask = (api: StatefulAppsApi, app: AppView['ref']) => api.getRepairs(app);

/** The repairs of an app, asked for again when its timeline has more, since each stands in it, and while one runs. */
export function useRepairs({
  ref,
  timeline = 0,
}: AppView): QueryResult<RepairsView> {
  const answer = useAppQuery(ref, timeline, ask);
  const { value, isLoading, retry } = answer;
  const isRunning = runningRepair(value) !== undefined;
  useEffect(() => {
    if (!isRunning || isLoading) return undefined;
    const timer = setInterval(retry, AGAIN_MS);
    return () => clearInterval(timer);
  }, [isRunning, isLoading, retry]);
  return answer;
}
