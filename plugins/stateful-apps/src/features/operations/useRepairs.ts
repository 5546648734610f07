import {
  AppView,
  RepairRun,
  RepairsView,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';
import { usePoll } from '../../hooks/usePoll';

/** The running repair. An app has at most one. */
export function runningRepair(
  repairs: RepairsView | undefined,
): RepairRun | undefined {
  return repairs?.repairs.find(({ state }) => state === 'running');
}

/**
 * Poll interval during a repair, whose end may be known only to another backend
 * replica.
 */
const POLL_MS = 10_000;

const fetchRepairs = (api: StatefulAppsApi, app: AppView['ref']) =>
  api.getRepairs(app);

/**
 * An app's repairs. Reloaded when the timeline grows, because it records every
 * repair, and polled while a repair runs.
 */
export function useRepairs({
  ref,
  timeline = 0,
}: Pick<AppView, 'ref' | 'timeline'>): QueryResult<RepairsView> {
  const answer = useAppQuery(ref, timeline, fetchRepairs);
  const { value, isLoading, retry } = answer;
  const isRunning = runningRepair(value) !== undefined;
  usePoll(retry, isRunning && !isLoading ? POLL_MS : undefined);
  return answer;
}
