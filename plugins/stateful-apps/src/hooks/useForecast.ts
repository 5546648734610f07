import {
  AppView,
  ForecastQuestion,
  ForecastView,
} from '@stateful-apps/backstage-plugin-common';
import { useCallback } from 'react';
import { StatefulAppsApi } from '../api';
import { forecastCacheKey } from '../features/forecast/useForecast';
import { QueryResult, useAppQuery } from './useAppQuery';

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
