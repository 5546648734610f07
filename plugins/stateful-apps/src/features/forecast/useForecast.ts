import {
  AppView,
  DrainOrderView,
  ForecastQuestion,
  ForecastView,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback } from 'react';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';

/** What a forecast starts from, as far as the view tells it: it is the same as long as this is. */
function forecastCacheKey(view: AppView): string {
  const { identities, notLive, quorum, set, verdict } = view;
  return JSON.stringify([
    verdict.reason,
    quorum && [quorum.leader, quorum.voters, quorum.aliveVoters],
    set.replicas,
    set.currentRevision,
    set.updateRevision,
    set.budgets,
    identities.map(({ state, place, member }) => [
      state,
      place?.node,
      member?.voter,
    ]),
    notLive.map(({ resource, state }) => [resource, state]),
  ]);
}

/** What would happen to an app, asked again whenever it stands differently. */
export function useForecast(
  view: AppView,
  question: ForecastQuestion,
): QueryResult<ForecastView> {
  const ask = useCallback(
    (api: StatefulAppsApi, app: AppView['ref']) =>
      api.getForecast(app, question),
    [question],
  );
  return useAppQuery(view.ref, forecastCacheKey(view), ask);
}

const fetchDrainOrder = (api: StatefulAppsApi, app: AppView['ref']) =>
  api.getDrainOrder(app);

/** In which order to drain the nodes of an app, asked again whenever it stands differently. */
export function useDrainOrder(view: AppView): QueryResult<DrainOrderView> {
  return useAppQuery(view.ref, forecastCacheKey(view), fetchDrainOrder);
}
