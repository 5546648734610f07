import { useApi } from '@backstage/core-plugin-api';
import {
  AppRef,
  AppStreamMessage,
  AppView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useSyncExternalStore } from 'react';
import { StatefulAppsApi, statefulAppsApiRef } from '../api';
import { errorMessage, streamLimitMessage } from '../api/errors';
import { LiveSource, LiveStep, sendTimeOf } from '../live/LiveSource';
import { LiveState } from '../live/LiveState';
import { sharedStore } from '../live/LiveStore';

/** The live source of one app. */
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
        // The stream has no catalog data, so keep the entity refs of the last
        // load.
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

/** One app, live; components that show the same app share one connection. */
export function useStatefulApp(ref: AppRef): LiveState<AppView> {
  const api = useApi(statefulAppsApiRef);
  const store = sharedStore(api, `app:${stringifyAppRef(ref)}`, () => ({
    source: appSource(api, ref),
  }));
  return useSyncExternalStore(store.subscribe, store.getState);
}
