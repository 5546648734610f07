export {
  type AppListQuery,
  type BackupsApi,
  type LogsOptions,
  type RequestOptions,
  type RestoreTestsApi,
  type StatefulAppsApi,
  statefulAppsApiRef,
  type StreamOptions,
  type TimelinePage,
} from './StatefulAppsApi';
export { StatefulAppsClient } from './StatefulAppsClient';
