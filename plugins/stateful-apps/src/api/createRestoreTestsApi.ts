import {
  ApiClient,
  APP_PATH,
} from '@stateful-apps/backstage-plugin-common/internal';
import { RestoreTestsApi } from './StatefulAppsApi';

const TESTS = `${APP_PATH}/restore-tests` as const;

/** The client's methods for the routes of restore tests. */
export function createRestoreTestsApi(api: ApiClient): RestoreTestsApi {
  return {
    list: (path, query) => api.json(`GET ${TESTS}`, { path, query }),
    listAll: query => api.json('GET /restore-tests', { query }),
    start: (path, body) => api.json(`POST ${TESTS}`, { path, body }),
    log: (ref, id) =>
      api.json(`GET ${TESTS}/{id}/log`, { path: { ...ref, id } }),
    accept: (ref, id) =>
      api.json(`POST ${TESTS}/{id}/accept`, { path: { ...ref, id } }),
  };
}
