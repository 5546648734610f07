import {
  AppRef,
  ServerViewsView,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../api';
import { QueryResult, useAppQuery } from './useAppQuery';

const ask = (api: StatefulAppsApi, app: AppRef) => api.getServerViews(app);

/** What each server of an app says for itself, loaded again with each revision of the app. */
export function useServerViews(
  app: AppRef,
  revision: number,
): QueryResult<ServerViewsView> {
  return useAppQuery(app, revision, ask);
}
