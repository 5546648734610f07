import {
  AppRef,
  LogStreamMessage,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../../api';
import { streamLimitMessage } from '../../api/refusalOf';
import { LiveSource, LiveStep } from '../../live/LiveSource';
import { addLogEntries } from '../../hooks/logs/addLogEntries';
import { LogData } from '../../hooks/logs/LogData';

/** The logs of one app, as they are and as they grow. */
export function logSource(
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
