import {
  AppRef,
  AppStreamMessage,
  AppView,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../api';
import { streamLimitMessage } from '../api/refusalOf';
import { errorMessage } from '../api/saidBy';
import { LiveSource, LiveStep } from '../live/LiveSource';
import { sendTimeOf } from './live/sentOf';

/** One app, as it is and as it changes. */
export function appSource(
  api: StatefulAppsApi,
  ref: AppRef,
): LiveSource<AppView, AppStreamMessage> {
  return {
    load: async signal => {
      const data = await api.getApp(ref, { signal });
      return { data, revision: data.revision, ...sendTimeOf(data) };
    },
    refusal: streamLimitMessage,
    goneReason: error =>
      (error as { statusCode?: number }).statusCode === 404
        ? errorMessage(error)
        : undefined,
    changes: {
      stream: (after, signal) => api.streamApp(ref, { after, signal }),
      apply: applyMessage,
    },
  };
}

function applyMessage(
  { entityRefs }: AppView,
  message: AppStreamMessage,
): LiveStep<AppView> {
  switch (message.type) {
    case 'view':
      return {
        type: 'data',
        // The stream does not know what the catalog says.
        data: {
          ...message.view,
          entityRefs,
          pointedAt: message.view.entityRefs,
        },
        ...sendTimeOf(message.view),
      };
    case 'heartbeat':
      return { type: 'heartbeat', ...sendTimeOf(message) };
    case 'gone':
      return { type: 'gone', reason: message.reason };
    case 'error':
      return { type: 'problem', message: message.message };
    default:
      return { type: 'unknown' };
  }
}
