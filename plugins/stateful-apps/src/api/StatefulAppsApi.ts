import { createApiRef } from '@backstage/core-plugin-api';
import {
  AccessView,
  ActivityView,
  AdviceReason,
  AdviceView,
  AppKindName,
  AppListView,
  AppRef,
  AppSortKey,
  AppStreamMessage,
  AppView,
  BackupDiff,
  BackupRun,
  BackupsView,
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
  HealthState,
  LeftoverClaimsView,
  LogStreamMessage,
  HostConfirmation,
  LossAcceptance,
  LogsView,
  NodesView,
  PreflightReport,
  RecoveryCheckView,
  Rehearsal,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  ProtectionState,
  RepairsView,
  RestoreTest,
  RestoreTestList,
  RestoreTestLog,
  RestoreTestRequest,
  RestoreTestState,
  ServerViewsView,
  SetupCheck,
  SetupView,
  TimelineView,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';

/** Filters, order and paging for listing apps. All fields are optional. @public */
export interface AppListQuery {
  /** Only the apps of this entity. */
  entityRef?: string;
  cluster?: string;
  namespace?: string;
  kind?: AppKindName;
  state?: HealthState;
  /** Text to find in the name, namespace, cluster or entity of an app, or the name of a pod, PVC or PersistentVolume. */
  search?: string;
  /** Only apps in one of these protection states. */
  protection?: ProtectionState[];
  /** Only apps whose restore tests have one of these states. */
  restoreTest?: RestoreTestState[];
  /** An entity reference, or the name of a user or group. */
  owner?: string;
  /** Only the apps that the user owns. */
  mine?: boolean;
  /** Only apps with a pod on this node. */
  node?: string;
  /** Only apps with this recommendation. */
  recommendation?: AdviceReason;
  /** Adds `details` to each row. */
  details?: boolean;
  /** The column to sort by. Default: `state`. */
  sort?: AppSortKey;
  /** Default: `asc`. `appSortValue` defines which values come first. */
  order?: 'asc' | 'desc';
  /** The `nextCursor` of the previous page. */
  cursor?: string;
  /** Page size. */
  limit?: number;
}

/**
 * Backups of Consul apps. A restore is a repair: see `getRepairPlan` and
 * `approveRepair` of {@link StatefulAppsApi}.
 *
 * @public
 */
export interface BackupsApi {
  /** The backups of an app, its recent attempts and its schedule. */
  list(ref: AppRef): Promise<BackupsView>;

  /** Starts a backup and returns without waiting for it. */
  create(ref: AppRef): Promise<BackupRun>;

  /** Stores a file from `consul snapshot save` as a backup. */
  upload(ref: AppRef, snapshot: Blob): Promise<BackupView>;

  /** The decrypted snapshot of a backup. */
  download(ref: AppRef, id: string): Promise<Blob>;

  /** What a restore would add, change and remove. `values` requires the download permission. */
  diff(
    ref: AppRef,
    id: string,
    query?: { prefix?: string; keys?: string[]; values?: boolean },
  ): Promise<BackupDiff>;

  /** Starts a trial restore into a scratch pod and returns without waiting for it. */
  rehearse(ref: AppRef, id: string): Promise<Rehearsal>;
}

/** Restore tests, which open a copy in a scratch pod. @public */
export interface RestoreTestsApi {
  /** An app's tests, newest first. */
  list(ref: AppRef, query?: { limit?: number }): Promise<RestoreTestList>;

  /** One page of the tests of all apps that the user can read. */
  listAll(query: {
    since?: string;
    limit?: number;
    cursor?: string;
  }): Promise<RestoreTestList>;

  /** Starts a test and returns without waiting for it. */
  start(ref: AppRef, request: RestoreTestRequest): Promise<RestoreTest>;

  /** The last lines that a test's pod wrote. */
  log(ref: AppRef, id: string): Promise<RestoreTestLog>;

  /** Accepts that the data which a failed test misses is gone. */
  accept(ref: AppRef, id: string): Promise<RestoreTest>;
}

/** Options of a single request. @public */
export interface RequestOptions {
  signal?: AbortSignal;
}

/** Options of a stream. @public */
export interface StreamOptions extends RequestOptions {
  /** The last revision that the caller received. Only later revisions are sent. */
  after?: number;
}

/** Selects one page of a timeline. @public */
export interface TimelinePage {
  /** Page size, 1 to 200. */
  limit: number;
  /** The `nextCursor` of the previous page. */
  cursor?: string;
}

/** Selects the logs of an app. @public */
export interface LogsOptions extends RequestOptions {
  /** Reads the logs from before each container's last restart. */
  previous?: boolean;
}

/**
 * The frontend's API of the `stateful-apps` backend. Methods reject with a
 * `ResponseError` for an error response, and with the network error if the
 * backend is unreachable.
 *
 * @public
 */
export interface StatefulAppsApi {
  /** Backups of Consul apps. If an implementation omits this, Protection lists no backups. */
  readonly backups?: BackupsApi;

  /** If an implementation omits this, the pages show only the latest result of a restore test. */
  readonly restoreTests?: RestoreTestsApi;

  /** State and metrics of an app over time. If an implementation omits this, the tab has no history lanes and no trend charts. */
  getTrends?(
    ref: AppRef,
    range: TrendRange,
    options?: RequestOptions,
  ): Promise<TrendsView>;

  /** The PVCs of deleted StatefulSets. If an implementation omits this, the pages do not list them. */
  listLeftoverClaims?(
    filter: Partial<AppRef>,
    options?: RequestOptions,
  ): Promise<LeftoverClaimsView>;

  /** The operations of all apps, newest first. */
  listActivity?(
    query: { cluster?: string; cursor?: string },
    options?: RequestOptions,
  ): Promise<ActivityView>;

  /** The backups of deleted apps that the user can restore into this app. */
  listDeletedBackups?(ref: AppRef): Promise<BackupView[]>;

  /** The user's permissions on an app, or on all apps. If an implementation omits this, the pages ignore `statefulApps.access`. */
  getAccess?(ref?: AppRef, options?: RequestOptions): Promise<AccessView>;

  /** Tests the installation now. If an implementation omits this, the fleet page does not link to the setup check. */
  checkSetup?(options?: RequestOptions): Promise<SetupView>;

  /** Sends a test alert to the user. If an implementation omits this, the setup page does not offer one. */
  sendTestAlert?(options?: RequestOptions): Promise<SetupCheck>;

  /** A cluster's nodes with their replicas. If an implementation omits this or `getClusterForecast`, the fleet page has no Nodes view. */
  listNodes?(cluster: string, options?: RequestOptions): Promise<NodesView>;

  /** One page of the forecast for all apps of a cluster, worst first. */
  getClusterForecast?(
    request: ClusterForecastRequest,
    options?: RequestOptions,
  ): Promise<ClusterForecastView>;

  /** One page of the apps that the user may read, worst first. */
  listApps(query: AppListQuery, options?: RequestOptions): Promise<AppListView>;

  /** The current view of one app. */
  getApp(ref: AppRef, options?: RequestOptions): Promise<AppView>;

  /** One page of an app's timeline, newest first. */
  getTimeline(
    ref: AppRef,
    page: TimelinePage,
    options?: RequestOptions,
  ): Promise<TimelineView>;

  /** The recommendations for an app, most severe first. */
  getAdvice(ref: AppRef, options?: RequestOptions): Promise<AdviceView>;

  /** The plan for a repair, maintenance operation or restore. Changes nothing. */
  getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options?: RequestOptions,
  ): Promise<RepairPlanView>;

  /** Deletes an app that the plugin created. If an implementation omits this, the tab does not offer it. */
  deleteApp?(
    ref: AppRef,
    choices: {
      deleteClaims: boolean;
      deleteData?: boolean;
      deleteSecrets: boolean;
      dryRun: boolean;
    },
    options?: RequestOptions,
  ): Promise<DeleteAppResult>;

  /** Approves a plan and starts the repair, which the backend runs on its own. */
  approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options?: RequestOptions,
  ): Promise<RepairRun>;

  /** An app's repairs, newest first, and whether the user can start one. */
  getRepairs(
    ref: AppRef,
    options?: RequestOptions & {
      /** The `nextCursor` of the previous page. */
      cursor?: string;
    },
  ): Promise<RepairsView>;

  /** The progress of one repair. */
  getRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun>;

  /** Accepts the app's open data loss. Restores nothing. */
  acceptLoss?(
    ref: AppRef,
    acceptance: LossAcceptance,
    options?: RequestOptions,
  ): Promise<void>;

  /** Confirms that hosts that a plan lists are permanently off. Approves nothing. */
  confirmHosts?(
    ref: AppRef,
    confirmation: HostConfirmation,
    options?: RequestOptions,
  ): Promise<void>;

  /** Cancels a repair before its next step. */
  cancelRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun>;

  /** The files that a repair saved before it changed anything, and whether the user can download them. */
  getRepairBackups(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairBackupsView>;

  /** Downloads a repair backup file. It contains all of a server's data, unencrypted. */
  readRepairBackup(
    ref: AppRef,
    id: string,
    name: string,
    options?: RequestOptions,
  ): Promise<Blob>;

  /** Each Consul server's view of Raft and gossip. */
  getServerViews(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<ServerViewsView>;

  /** Forecasts the effect of a failure or change. Changes nothing. */
  getForecast(
    ref: AppRef,
    question: ForecastQuestion,
    options?: RequestOptions,
  ): Promise<ForecastView>;

  /** The order in which to drain the app's nodes. */
  getDrainOrder(ref: AppRef, options?: RequestOptions): Promise<DrainOrderView>;

  /** The last check of whether the app's recovery would work. */
  getRecoveryCheck?(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<RecoveryCheckView>;

  /** Runs that check now, with dry runs. Changes nothing. */
  checkRecovery?(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<RecoveryCheckView>;

  /** The latest log lines of all of an app's containers, sorted by time. */
  getLogs(ref: AppRef, options?: LogsOptions): Promise<LogsView>;

  /** Streams new log lines of all of an app's containers. */
  streamLogs(
    ref: AppRef,
    options?: LogsOptions & StreamOptions,
  ): AsyncIterable<LogStreamMessage>;

  /** The changes of one app as they happen; ends when the backend closes the stream. */
  streamApp(
    ref: AppRef,
    options?: StreamOptions,
  ): AsyncIterable<AppStreamMessage>;

  /** The changes of all apps that the user may read. */
  streamFleet(options?: StreamOptions): AsyncIterable<FleetStreamMessage>;

  /** The clusters, namespaces and StorageClasses that the user can use for a new app. */
  getCreateOptions(options?: RequestOptions): Promise<CreateOptionsView>;

  /** Checks whether an app can be created, without changing anything. */
  preflight(
    request: CreateAppRequest,
    options?: RequestOptions,
  ): Promise<PreflightReport>;
}

/** @public */
export const statefulAppsApiRef = createApiRef<StatefulAppsApi>({
  id: 'plugin.stateful-apps.service',
});
