import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  LogEntry,
  LogSourceView,
  LogStreamMessage,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { insertLogEntries } from '@stateful-apps/backstage-plugin-common/internal';
import { useSyncExternalStore } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../../api';
import { streamLimitMessage } from '../../api/errors';
import { LiveSource, LiveStep } from '../../live/LiveSource';
import { LiveState } from '../../live/LiveState';
import { sharedStore } from '../../live/LiveStore';

/** A line, a note, or a gap where lines are missing. */
export interface ShownLogEntry extends LogEntry {
  /** Increases in order of arrival. */
  key: number;
  /** The number of lines dropped here. Such an entry has no text. */
  leftOut?: number;
}

/** The logs of an app that the browser holds. */
export interface LogData {
  /** By time, the newest last. */
  entries: ShownLogEntry[];
  sources: LogSourceView[];
  nextKey: number;
}

/** A browser renders this many lines without delay. Older lines are dropped. */
const MAX_LINES = 3_000;

/** Inserts new entries in time order. */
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
    entries: insertLogEntries(data.entries, added).slice(-MAX_LINES),
    nextKey: nextKey + added.length,
  };
}

/** The live source of one app's logs. */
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

/**
 * An app's live logs. `previous` selects the logs from before each container's
 * last restart.
 */
export function useLogs(ref: AppRef, previous: boolean): LiveState<LogData> {
  const api = useApi(statefulAppsApiRef);
  const key = `logs:${previous}:${stringifyAppRef(ref)}`;
  const store = sharedStore(api, key, () => ({
    source: logSource(api, ref, previous),
  }));
  return useSyncExternalStore(store.subscribe, store.getState);
}
