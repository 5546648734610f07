import {
  AdviceView,
  AppListView,
  AppRef,
  AppStreamMessage,
  AppView,
  CreateAppRequest,
  CreateOptionsView,
  DrainOrderView,
  FleetStreamMessage,
  ForecastQuestion,
  ForecastView,
  LogStreamMessage,
  LogsView,
  PreflightReport,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  ServerViewsView,
  TimelineView,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { AppListQuery } from './AppListQuery';
import { BackupsApi } from './BackupsApi';

/** Options of a single request. @public */
export interface RequestOptions {
  signal?: AbortSignal;
}

/** Options of a stream. @public */
export interface StreamOptions extends RequestOptions {
  /** The revision that the caller already has; only what came after it is sent. */
  after?: number;
}

/** Which entries of a timeline are asked for. @public */
export interface TimelinePage {
  /** At most so many, 1 to 200. */
  limit: number;
  /** The `nextCursor` of the page before. */
  cursor?: string;
}

/** Which logs of an app are meant. @public */
export interface LogsOptions extends RequestOptions {
  /** What its containers wrote before their last restart. */
  previous?: boolean;
}

/**
 * What the UI asks of the `stateful-apps` backend. Every method rejects with a
 * `ResponseError` when the backend refuses, and with the network's own error
 * when it cannot be reached.
 *
 * @public
 */
export interface StatefulAppsApi {
  /** Backups of Consul apps. If an implementation omits this, the tab has no Backups section. */
  readonly backups?: BackupsApi;

  /** State and metrics of an app over time. If an implementation omits this, the tab has no history lanes and no trend charts. */
  getTrends?(
    ref: AppRef,
    range: TrendRange,
    options?: RequestOptions,
  ): Promise<TrendsView>;

  /** One page of the apps that the user may read, worst first. */
  listApps(query: AppListQuery, options?: RequestOptions): Promise<AppListView>;

  /** Everything that is known of one app. */
  getApp(ref: AppRef, options?: RequestOptions): Promise<AppView>;

  /** One page of what happened to one app, newest first. */
  getTimeline(
    ref: AppRef,
    page: TimelinePage,
    options?: RequestOptions,
  ): Promise<TimelineView>;

  /** What would make one app bear more, the gravest first. */
  getAdvice(ref: AppRef, options?: RequestOptions): Promise<AdviceView>;

  /** What would be done to repair one app; changes nothing. */
  getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options?: RequestOptions,
  ): Promise<RepairPlanView>;

  /** Has a plan carried out that the user has read; the backend goes on with it by itself. */
  approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options?: RequestOptions,
  ): Promise<RepairRun>;

  /** The repairs of one app, the newest first, and whether the user may start one. */
  getRepairs(ref: AppRef, options?: RequestOptions): Promise<RepairsView>;

  /** How far one repair is. */
  getRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun>;

  /** Asks a repair to end before its next step. */
  cancelRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun>;

  /** What one repair saved before it changed anything, and whether the user may download it. */
  getRepairBackups(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairBackupsView>;

  /** One of these files: all that a server knew, unencrypted. */
  readRepairBackup(
    ref: AppRef,
    id: string,
    name: string,
    options?: RequestOptions,
  ): Promise<Blob>;

  /** What each server of one app says of the others and of raft, side by side. */
  getServerViews(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<ServerViewsView>;

  /** What would happen to one app if ...; changes nothing. */
  getForecast(
    ref: AppRef,
    question: ForecastQuestion,
    options?: RequestOptions,
  ): Promise<ForecastView>;

  /** In which order to drain the nodes that one app runs on. */
  getDrainOrder(ref: AppRef, options?: RequestOptions): Promise<DrainOrderView>;

  /** The end of the logs of all containers of one app, by time. */
  getLogs(ref: AppRef, options?: LogsOptions): Promise<LogsView>;

  /** What the containers of one app write, as they write it. */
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

  /** Where the user may create apps, and of what the choices consist. */
  getCreateOptions(options?: RequestOptions): Promise<CreateOptionsView>;

  /** Everything that would keep an app from being created; writes nothing. */
  preflight(
    request: CreateAppRequest,
    options?: RequestOptions,
  ): Promise<PreflightReport>;
}
