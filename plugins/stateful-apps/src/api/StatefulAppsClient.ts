import { DiscoveryApi, FetchApi } from '@backstage/core-plugin-api';
import {
  AccessView,
  ActivityView,
  AdviceView,
  AppListView,
  AppRef,
  AppStreamMessage,
  AppView,
  BackupView,
  ClusterForecastRequest,
  ClusterForecastView,
  CreateAppRequest,
  CreateOptionsView,
  DeleteAppResult,
  DrainOrderView,
  FleetStreamMessage,
  ForecastQuestion,
  ForecastView,
  HostConfirmation,
  LeftoverClaimsView,
  LogStreamMessage,
  LogsView,
  LossAcceptance,
  NodesView,
  PreflightReport,
  RecoveryCheckView,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  ServerViewsView,
  SetupCheck,
  SetupView,
  stringifyAppRef,
  TimelineView,
  TrendRange,
  TrendsView,
  wholeView,
} from '@stateful-apps/backstage-plugin-common';
import {
  ApiClient,
  ApiRequest,
  ApiResponse,
  ApiRouteOf,
  APP_PATH,
  repairPlanQuery,
} from '@stateful-apps/backstage-plugin-common/internal';
import { createBackupsApi } from './createBackupsApi';
import { createRestoreTestsApi } from './createRestoreTestsApi';
import { pauseStreamsIfStalled, withDeadline } from './deadline';
import {
  AppListQuery,
  BackupsApi,
  LogsOptions,
  RequestOptions,
  RestoreTestsApi,
  StatefulAppsApi,
  StreamOptions,
  TimelinePage,
} from './StatefulAppsApi';
import { streamApp, streamFleet, streamLogs } from './streams';
import { withoutEmpty } from './withoutEmpty';

const REPAIR = `${APP_PATH}/repairs/{id}` as const;

/**
 * Calls the `stateful-apps` backend as the signed-in user.
 *
 * @public
 */
export class StatefulAppsClient implements StatefulAppsApi {
  readonly #api: ApiClient;

  /** {@inheritDoc StatefulAppsApi.backups} */
  readonly backups: BackupsApi;
  /** {@inheritDoc StatefulAppsApi.restoreTests} */
  readonly restoreTests: RestoreTestsApi;

  constructor(options: { discoveryApi: DiscoveryApi; fetchApi: FetchApi }) {
    const { discoveryApi, fetchApi } = options;
    this.#api = new ApiClient(async (path, init) => {
      const baseUrl = await discoveryApi.getBaseUrl('stateful-apps');
      return pauseStreamsIfStalled(fetchApi.fetch(`${baseUrl}${path}`, init));
    });
    this.backups = createBackupsApi(this.#api);
    this.restoreTests = createRestoreTestsApi(this.#api);
  }

  /** {@inheritDoc StatefulAppsApi.listApps} */
  async listApps(
    query: AppListQuery,
    options?: RequestOptions,
  ): Promise<AppListView> {
    return withDeadline(options, it =>
      this.#json('GET /apps', { query: withoutEmpty(query) }, it),
    );
  }

  /** {@inheritDoc StatefulAppsApi.getApp} */
  async getApp(ref: AppRef, options?: RequestOptions): Promise<AppView> {
    const response = await withDeadline(options, it =>
      this.#api.send(`GET ${APP_PATH}`, { path: ref, ...it }),
    );
    const view = wholeView(await response.json());
    // After a 304 the body comes from the browser's cache; only the headers are new.
    return {
      ...view,
      asOf: response.headers.get('Stateful-Apps-As-Of') ?? view.asOf,
      sentAt: response.headers.get('Stateful-Apps-Sent-At') ?? view.sentAt,
    };
  }

  /** {@inheritDoc StatefulAppsApi.getTimeline} */
  async getTimeline(
    ref: AppRef,
    page: TimelinePage,
    options?: RequestOptions,
  ): Promise<TimelineView> {
    const request = { path: ref, query: withoutEmpty(page) };
    return this.#json(`GET ${APP_PATH}/timeline`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.getTrends} */
  async getTrends(
    ref: AppRef,
    range: TrendRange,
    options?: RequestOptions,
  ): Promise<TrendsView> {
    const query = { range };
    return this.#json(`GET ${APP_PATH}/trends`, { path: ref, query }, options);
  }

  /** {@inheritDoc StatefulAppsApi.listLeftoverClaims} */
  async listLeftoverClaims(
    query: Partial<AppRef>,
    options?: RequestOptions,
  ): Promise<LeftoverClaimsView> {
    return this.#json('GET /leftover-claims', { query }, options);
  }

  /** {@inheritDoc StatefulAppsApi.listActivity} */
  async listActivity(
    query: { cluster?: string; cursor?: string },
    options?: RequestOptions,
  ): Promise<ActivityView> {
    return this.#json('GET /activity', { query: withoutEmpty(query) }, options);
  }

  /** {@inheritDoc StatefulAppsApi.listDeletedBackups} */
  async listDeletedBackups(path: AppRef): Promise<BackupView[]> {
    const query = { deleted: true };
    return (await this.#api.json(`GET ${APP_PATH}/backups`, { path, query }))
      .items;
  }

  /** {@inheritDoc StatefulAppsApi.listNodes} */
  async listNodes(
    cluster: string,
    options?: RequestOptions,
  ): Promise<NodesView> {
    return withDeadline(options, it =>
      this.#json('GET /nodes', { query: { cluster } }, it),
    );
  }

  /** {@inheritDoc StatefulAppsApi.getClusterForecast} */
  async getClusterForecast(
    body: ClusterForecastRequest,
    options?: RequestOptions,
  ): Promise<ClusterForecastView> {
    return withDeadline(options, it =>
      this.#json('POST /forecast', { body }, it),
    );
  }

  /** {@inheritDoc StatefulAppsApi.getAdvice} */
  async getAdvice(ref: AppRef, options?: RequestOptions): Promise<AdviceView> {
    return this.#json(`GET ${APP_PATH}/advice`, { path: ref }, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepairPlan} */
  async getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options?: RequestOptions,
  ): Promise<RepairPlanView> {
    if ('settings' in request) {
      return this.#json(
        `POST ${APP_PATH}/repair-plan`,
        { path: ref, body: request },
        options,
      );
    }
    const query = withoutEmpty(repairPlanQuery(request));
    const input = { path: ref, query };
    return this.#json(`GET ${APP_PATH}/repair-plan`, input, options);
  }

  /** {@inheritDoc StatefulAppsApi.deleteApp} */
  async deleteApp(
    ref: AppRef,
    { dryRun, ...body }: Parameters<Required<StatefulAppsApi>['deleteApp']>[1],
    options?: RequestOptions,
  ): Promise<DeleteAppResult> {
    const request = { path: ref, query: { dryRun }, body };
    return this.#json(`POST ${APP_PATH}/deletion`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.approveRepair} */
  async approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options?: RequestOptions,
  ): Promise<RepairRun> {
    const request = { path: ref, body: approval };
    return this.#json(`POST ${APP_PATH}/repairs`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepairs} */
  async getRepairs(
    ref: AppRef,
    options?: RequestOptions & { cursor?: string },
  ): Promise<RepairsView> {
    const query = withoutEmpty({ cursor: options?.cursor });
    return this.#json(`GET ${APP_PATH}/repairs`, { path: ref, query }, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepair} */
  async getRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun> {
    return this.#json(`GET ${REPAIR}`, { path: { ...ref, id } }, options);
  }

  /** {@inheritDoc StatefulAppsApi.acceptLoss} */
  async acceptLoss(
    ref: AppRef,
    body: LossAcceptance,
    options?: RequestOptions,
  ): Promise<void> {
    const request = { path: ref, body };
    await this.#json(`POST ${APP_PATH}/accepted-losses`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.confirmHosts} */
  async confirmHosts(
    ref: AppRef,
    body: HostConfirmation,
    options?: RequestOptions,
  ): Promise<void> {
    const request = { path: ref, body };
    await this.#json(`POST ${APP_PATH}/host-confirmations`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.cancelRepair} */
  async cancelRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun> {
    const path = { ...ref, id };
    return this.#json(`POST ${REPAIR}/cancel`, { path }, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepairBackups} */
  async getRepairBackups(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairBackupsView> {
    const path = { ...ref, id };
    return this.#json(`GET ${REPAIR}/backups`, { path }, options);
  }

  /** {@inheritDoc StatefulAppsApi.readRepairBackup} */
  async readRepairBackup(
    ref: AppRef,
    id: string,
    name: string,
    options: RequestOptions = {},
  ): Promise<Blob> {
    const response = await this.#api.send(`GET ${REPAIR}/backups/{file}`, {
      path: { ...ref, id, file: name },
      signal: options.signal,
    });
    return response.blob();
  }

  /** {@inheritDoc StatefulAppsApi.getServerViews} */
  async getServerViews(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<ServerViewsView> {
    return this.#json(`GET ${APP_PATH}/server-views`, { path: ref }, options);
  }

  /** {@inheritDoc StatefulAppsApi.getForecast} */
  async getForecast(
    ref: AppRef,
    question: ForecastQuestion,
    options?: RequestOptions,
  ): Promise<ForecastView> {
    const request = { path: ref, body: question };
    return this.#json(`POST ${APP_PATH}/forecast`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.getDrainOrder} */
  async getDrainOrder(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<DrainOrderView> {
    return this.#json(`GET ${APP_PATH}/drain-order`, { path: ref }, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRecoveryCheck} */
  async getRecoveryCheck(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<RecoveryCheckView> {
    return this.#json(`GET ${APP_PATH}/recovery-check`, { path: ref }, options);
  }

  /** {@inheritDoc StatefulAppsApi.checkRecovery} */
  async checkRecovery(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<RecoveryCheckView> {
    const request = { path: ref };
    return this.#json(`POST ${APP_PATH}/recovery-check`, request, options);
  }

  /** {@inheritDoc StatefulAppsApi.getLogs} */
  async getLogs(ref: AppRef, options: LogsOptions = {}): Promise<LogsView> {
    const query = { previous: options.previous ?? false };
    return this.#json(`GET ${APP_PATH}/logs`, { path: ref, query }, options);
  }

  /** {@inheritDoc StatefulAppsApi.streamLogs} */
  streamLogs(
    ref: AppRef,
    options: LogsOptions & StreamOptions = {},
  ): AsyncIterable<LogStreamMessage> {
    return streamLogs(this.#api, ref, options);
  }

  /** {@inheritDoc StatefulAppsApi.streamApp} */
  streamApp(
    ref: AppRef,
    options?: StreamOptions,
  ): AsyncIterable<AppStreamMessage> {
    return streamApp(this.#api, ref, options);
  }

  /** {@inheritDoc StatefulAppsApi.streamFleet} */
  streamFleet(options?: StreamOptions): AsyncIterable<FleetStreamMessage> {
    return streamFleet(this.#api, options);
  }

  /** {@inheritDoc StatefulAppsApi.getCreateOptions} */
  async getCreateOptions(options?: RequestOptions): Promise<CreateOptionsView> {
    return this.#json('GET /create/options', {}, options);
  }

  /** {@inheritDoc StatefulAppsApi.preflight} */
  async preflight(
    request: CreateAppRequest,
    options?: RequestOptions,
  ): Promise<PreflightReport> {
    return this.#json('POST /create/preflight', { body: request }, options);
  }

  /** {@inheritDoc StatefulAppsApi.getAccess} */
  async getAccess(ref?: AppRef, options?: RequestOptions): Promise<AccessView> {
    const query = { app: ref && stringifyAppRef(ref) };
    return this.#json('GET /access', { query }, options);
  }

  /** {@inheritDoc StatefulAppsApi.checkSetup} */
  async checkSetup(options?: RequestOptions): Promise<SetupView> {
    return this.#json('POST /setup/check', {}, options);
  }

  /** {@inheritDoc StatefulAppsApi.sendTestAlert} */
  async sendTestAlert(options?: RequestOptions): Promise<SetupCheck> {
    return this.#json('POST /setup/test-alert', {}, options);
  }

  #json<R extends ApiRouteOf<'application/json'>>(
    route: R,
    request: ApiRequest<R>,
    options?: RequestOptions,
  ): Promise<ApiResponse<R>> {
    return this.#api.json(route, { ...request, signal: options?.signal });
  }
}
