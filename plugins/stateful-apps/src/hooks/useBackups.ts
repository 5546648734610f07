import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  AppView,
  BackupDiff,
  BackupsView,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback, useReducer } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../api';
import { QueryResult, useAppQuery } from './useAppQuery';
import { usePoll } from './usePoll';

const BUSY_POLL_MS = 1_000;
/** Other users' rehearsals and the next scheduled run do not show in the app's stream. */
const IDLE_POLL_MS = 30_000;

/** Whether the app can have backups and the API implementation supports them. */
export function useSupportsBackups({ kind }: AppView): boolean {
  const api = useApi(statefulAppsApiRef);
  return kind === 'consul' && api.backups !== undefined;
}

/**
 * The backups of an app. They are reloaded when its status changes, and
 * polled quickly while a backup or a rehearsal runs.
 */
export function useBackups(
  app: Pick<AppView, 'ref'> & Partial<Pick<AppView, 'backup' | 'verdict'>>,
  isNeeded = true,
): QueryResult<BackupsView | undefined> {
  const { ref, backup, verdict } = app;
  const list = useCallback(
    async (api: StatefulAppsApi, of: AppRef) =>
      isNeeded ? api.backups?.list(of) : undefined,
    [isNeeded],
  );
  // The query's own `retry` does nothing during a load, which may predate a
  // change.
  const [reloads, retry] = useReducer((count: number) => count + 1, 0);
  const mark = [
    backup?.state,
    backup?.lastAt,
    backup?.missingData?.since,
    verdict?.reason,
    reloads,
  ].join();
  const answer = useAppQuery(ref, isNeeded ? mark : '', list);
  const { value, error, isLoading } = answer;
  const isBusy =
    value?.runs.some(({ state }) => state === 'running') ||
    value?.items.some(({ rehearsal }) => rehearsal?.state === 'running');
  const interval = isBusy && !error ? BUSY_POLL_MS : IDLE_POLL_MS;
  usePoll(retry, isNeeded && !isLoading ? interval : undefined);
  return { ...answer, retry };
}

/**
 * The effect of a restore on the live cluster. It is not polled, because each
 * comparison makes Consul write a snapshot.
 */
export function useBackupDiff(
  { ref, quorum }: AppView,
  id: string,
  options: { prefix?: string; keys?: string[]; values?: boolean },
): QueryResult<BackupDiff> {
  const { prefix = '', keys, values = false } = options;
  // As text, because `keys` can be a new array on each render.
  const query = JSON.stringify({ id, prefix, keys, values });
  const compare = useCallback(
    async (api: StatefulAppsApi, app: AppRef) => {
      const { id: backup, ...selection } = JSON.parse(query);
      return { query, diff: await api.backups?.diff(app, backup, selection) };
    },
    [query],
  );
  // A comparison fails without a leader, so repeat it once there is a leader.
  const mark = String(quorum?.leader !== undefined);
  const { value, ...answer } = useAppQuery(ref, mark, compare);
  return value?.query === query ? { ...answer, value: value.diff } : answer;
}
