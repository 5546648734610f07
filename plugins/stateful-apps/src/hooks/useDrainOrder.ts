import {
  AppView,
  DrainOrderView,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../api';
import { forecastCacheKey } from '../features/forecast/useForecast';
import { QueryResult, useAppQuery } from './useAppQuery';

const fetchDrainOrder = (api: StatefulAppsApi, app: AppView['ref']) =>
  api.getDrainOrder(app);

/** In which order to drain the nodes of an app, asked again whenever it stands differently. */
export function useDrainOrder(view: AppView): QueryResult<DrainOrderView> {
  return useAppQuery(view.ref, forecastCacheKey(view), fetchDrainOrder);
}
