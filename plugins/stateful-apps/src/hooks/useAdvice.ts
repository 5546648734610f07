import { AdviceView, AppRef } from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../api';
import { QueryResult, useAppQuery } from './useAppQuery';

const ask = (api: StatefulAppsApi, app: AppRef) => api.getAdvice(app);

/** What is advised for an app, loaded again whenever `mark` changes. */
export function useAdvice(app: AppRef, mark: string): QueryResult<AdviceView> {
  return useAppQuery(app, mark, ask);
}
