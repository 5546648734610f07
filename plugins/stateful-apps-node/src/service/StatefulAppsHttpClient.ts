import {
  AuthService,
  BackstageCredentials,
  coreServices,
  createServiceFactory,
  createServiceRef,
  DiscoveryService,
} from '@backstage/backend-plugin-api';
import { ResponseError } from '@backstage/errors';
import { wholeView } from '@stateful-apps/backstage-plugin-common';
import {
  ApiClient,
  APP_PATH,
  repairPlanQuery,
} from '@stateful-apps/backstage-plugin-common/internal';
import { retryThrottled } from '../retryThrottled';
import { StatefulAppsService } from './StatefulAppsService';

/** Two windows of Backstage's default rate limit. */
const MAX_WAIT_MS = 120_000;

/** `Retry-After` is a number of seconds or a date. */
function delayOf(error: unknown): number | undefined {
  const header =
    error instanceof ResponseError && error.response.headers.get('retry-after');
  if (!header) return undefined;
  const ms = /^\d+$/.test(header)
    ? Number(header) * 1000
    : Date.parse(header) - Date.now();
  return Number.isNaN(ms) ? undefined : Math.max(0, ms);
}

/** Calls the backend plugin over HTTP, on behalf of each call's credentials. */
function createHttpClient(deps: {
  discovery: DiscoveryService;
  auth: AuthService;
}): StatefulAppsService {
  const api = (options: {
    credentials: BackstageCredentials;
    signal?: AbortSignal;
  }) =>
    new ApiClient(async (path, init) => {
      const baseUrl = await deps.discovery.getBaseUrl('stateful-apps');
      const { token } = await deps.auth.getPluginRequestToken({
        onBehalfOf: options.credentials,
        targetPluginId: 'stateful-apps',
      });
      const { signal } = options;
      const send = async () => {
        const response = await fetch(`${baseUrl}${path}`, {
          ...init,
          headers: { ...init.headers, Authorization: `Bearer ${token}` },
          signal,
        });
        if (response.status !== 429) return response;
        throw await ResponseError.fromResponse(response);
      };
      return retryThrottled(send, { delayOf, maxWaitMs: MAX_WAIT_MS, signal });
    });

  return {
    backups: {
      list: (path, options) =>
        api(options).json(`GET ${APP_PATH}/backups`, { path }),
      create: (path, options) =>
        api(options).json(`POST ${APP_PATH}/backups`, { path }),
      getRun: (ref, runId, options) =>
        api(options).json(`GET ${APP_PATH}/backups/runs/{runId}`, {
          path: { ...ref, runId },
        }),
      diff: (ref, id, { prefix, keys }, options) =>
        api(options).json(`GET ${APP_PATH}/backups/{id}/diff`, {
          path: { ...ref, id },
          query: { prefix, key: keys },
        }),
      rehearse: (ref, id, options) =>
        api(options).json(`POST ${APP_PATH}/backups/{id}/rehearsals`, {
          path: { ...ref, id },
        }),
    },
    restoreTests: {
      start: (path, body, options) =>
        api(options).json(`POST ${APP_PATH}/restore-tests`, { path, body }),
      get: (ref, id, options) =>
        api(options).json(`GET ${APP_PATH}/restore-tests/{id}`, {
          path: { ...ref, id },
        }),
      list: ({ ref: path, ...query }, options) =>
        path
          ? api(options).json(`GET ${APP_PATH}/restore-tests`, { path, query })
          : api(options).json('GET /restore-tests', { query }),
    },
    listApps: (query, options) => api(options).json('GET /apps', { query }),
    getApp: async (path, options) =>
      wholeView(await api(options).json(`GET ${APP_PATH}`, { path })),
    listEntities: options => api(options).json('GET /entities', {}),
    getCreateOptions: options => api(options).json('GET /create/options', {}),
    preflight: (body, options) =>
      api(options).json('POST /create/preflight', { body }),
    createApp: (body, { dryRun = false, ...options }) =>
      api(options).json('POST /create', { query: { dryRun }, body }),
    deleteApp: ({ ref, ...body }, { dryRun = false, ...options }) =>
      api(options).json(`POST ${APP_PATH}/deletion`, {
        path: ref,
        query: { dryRun },
        body,
      }),
    getConsulMembers: (path, options) =>
      api(options).json(`GET ${APP_PATH}/consul-members`, { path }),
    getConsulVoters: (path, options) =>
      api(options).json(`GET ${APP_PATH}/consul-voters`, { path }),
    getRepairPlan: (path, request, options) =>
      // Pages do not fit into a URL.
      'settings' in request
        ? api(options).json(`POST ${APP_PATH}/repair-plan`, {
            path,
            body: request,
          })
        : api(options).json(`GET ${APP_PATH}/repair-plan`, {
            path,
            query: repairPlanQuery(request),
          }),
    approveRepair: (path, body, options) =>
      api(options).json(`POST ${APP_PATH}/repairs`, { path, body }),
    getRepairs: (path, options) =>
      api(options).json(`GET ${APP_PATH}/repairs`, { path }),
    getRepair: (ref, id, options) =>
      api(options).json(`GET ${APP_PATH}/repairs/{id}`, {
        path: { ...ref, id },
      }),
    cancelRepair: (ref, id, options) =>
      api(options).json(`POST ${APP_PATH}/repairs/{id}/cancel`, {
        path: { ...ref, id },
      }),
  };
}

/** Reads stateful apps from another backend plugin. @public */
export const statefulAppsServiceRef = createServiceRef<StatefulAppsService>({
  id: 'stateful-apps.client',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: createHttpClient,
    }),
});
