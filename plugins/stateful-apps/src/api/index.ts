export type { AppListQuery } from './AppListQuery';
export type { BackupsApi } from './BackupsApi';
export type {
  LogsOptions,
  RequestOptions,
  StatefulAppsApi,
  StreamOptions,
  TimelinePage,
} from './StatefulAppsApi';
export { statefulAppsApiRef } from './statefulAppsApiRef';
export { StatefulAppsClient } from './StatefulAppsClient';
