import {
  AppView,
  DrainOrderView,
  ForecastQuestion,
  ForecastView,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback } from 'react';
import { StatefulAppsApi } from '../../api';
import { QueryResult, useAppQuery } from '../../hooks/useAppQuery';

/** The parts of the view that a forecast depends on. */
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

/** A forecast, reloaded whenever the app's state changes. */
export function useForecast(
  view: AppView,
  question: ForecastQuestion,
): QueryResult<ForecastView> {
  const load = useCallback(
    (api: StatefulAppsApi, app: AppView['ref']) =>
      api.getForecast(app, question),
    [question],
  );
  return useAppQuery(view.ref, forecastCacheKey(view), load);
}

const fetchDrainOrder = (api: StatefulAppsApi, app: AppView['ref']) =>
  api.getDrainOrder(app);

/**
 * The drain order of an app's nodes, reloaded whenever the app's state changes.
 */
export function useDrainOrder(view: AppView): QueryResult<DrainOrderView> {
  return useAppQuery(view.ref, forecastCacheKey(view), fetchDrainOrder);
}
