import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  insertLogEntries,
  LogEntry,
  LogSourceView,
  LogStreamMessage,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { streamLimitMessage } from '../../api/errors';
import { LiveSource, LiveStep } from '../../live/LiveSource';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';

/** A line, a note, or a gap where lines are missing. */
export interface ShownLogEntry extends LogEntry {
  /** Counts up as entries come, so that it tells which are new. */
  key: number;
  /** How many lines are missing here; then there is no text. */
  leftOut?: number;
}

/** The logs of an app as the browser has them. */
export interface LogData {
  /** By time, the newest last. */
  entries: ShownLogEntry[];
  sources: LogSourceView[];
  nextKey: number;
}

/** A browser shows this many lines without delay; older ones are let go. */
const MOST_LINES = 3_000;

/** The logs with what came, each entry where it belongs by time. */
function addLogEntries(
  data: LogData,
  entries: readonly LogEntry[],
  leftOut = 0,
): LogData {
  const { nextKey } = data;
  const gap = {
    time: entries[0]?.time ?? '',
    pod: '',
    container: '',
    text: '',
    leftOut,
  };
  const added = [...(leftOut > 0 ? [gap] : []), ...entries].map(
    (entry, index) => ({ ...entry, key: nextKey + index }),
  );
  return {
    ...data,
    entries: insertLogEntries(data.entries, added).slice(-MOST_LINES),
    nextKey: nextKey + added.length,
  };
}

/** The logs of one app, as they are and as they grow. */
function logSource(
  api: StatefulAppsApi,
  ref: AppRef,
  previous: boolean,
): LiveSource<LogData, LogStreamMessage> {
  return {
    load: async signal => {
      const { revision, sources, entries } = await api.getLogs(ref, {
        previous,
        signal,
      });
      const none = { entries: [], sources, nextKey: 0 };
      return { data: addLogEntries(none, entries), revision, lagMs: 0 };
    },
    refusal: streamLimitMessage,
    changes: {
      stream: (after, signal) =>
        api.streamLogs(ref, { previous, after, signal }),
      apply: applyMessage,
    },
  };
}

function applyMessage(
  data: LogData,
  message: LogStreamMessage,
): LiveStep<LogData> {
  switch (message.type) {
    case 'entries': {
      const { entries, leftOut, sources = data.sources } = message;
      const next = addLogEntries({ ...data, sources }, entries, leftOut);
      return { type: 'data', data: next, lagMs: 0 };
    }
    case 'heartbeat':
      return { type: 'heartbeat', lagMs: 0 };
    case 'resync':
      return { type: 'reload' };
    case 'gone':
      return { type: 'gone', reason: message.reason };
    case 'error':
      return { type: 'problem', message: message.message };
    default:
      return { type: 'unknown' };
  }
}

/** The logs of an app, live; `previous` are those before the last restart of each container. */
export function useLogs(ref: AppRef, previous: boolean): LiveState<LogData> {
  const api = useApi(statefulAppsApiRef);
  const key = `logs:${previous}:${stringifyAppRef(ref)}`;
  const store = sharedStore(api, key, () => ({
    source: logSource(api, ref, previous),
  }));
  return useSyncExternalStore(store.subscribe, store.getState);
}
