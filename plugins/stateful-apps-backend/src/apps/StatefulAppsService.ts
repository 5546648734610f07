import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AdviceView,
  AppKindName,
  AppListView,
  AppRef,
  AppSortKey,
  AppStreamMessage,
  AppView,
  DescribedEntitiesView,
  DrainOrderView,
  FleetStreamMessage,
  ForecastQuestion,
  ForecastView,
  HealthState,
  HistoryView,
  LogStreamMessage,
  LogsView,
  ServerViewsView,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { Request } from 'express';
import { AppRecord } from '../state/AppStore';

/** On whose behalf something is asked. */
export interface CallOptions {
  credentials: BackstageCredentials;
  /** The HTTP request behind it, for the audit log. */
  request?: Request;
}

/** Which apps the caller may read; set by the authorizing decorator alone. */
export type AppFilter = (record: AppRecord) => boolean;

/**
 * Which clusters the caller may know of, their states and messages; without a
 * name: whether what concerns all of them. Set by the authorizing decorator alone.
 */
export type ClusterFilter = (cluster?: string) => boolean;

/** What `listApps` is asked. Values of one field are alternatives; fields narrow each other. */
export interface ListAppsRequest {
  clusters?: string[];
  namespaces?: string[];
  kinds?: AppKindName[];
  states?: HealthState[];
  /** Part of a name, namespace, cluster or sentence; letter case does not count. */
  search?: string;
  /** Only the apps of this entity. */
  entityRef?: string;
  /** Only apps for which `isDataAtRisk` is true. */
  dataAtRisk?: boolean;
  /** Only apps for which `hasNoRecentBackup` is true. */
  noRecentBackup?: boolean;
  /** Default: `state`. */
  sort?: AppSortKey;
  /** Default: `asc`. */
  order?: 'asc' | 'desc';
  /** Rows of one page, 1 to 200. */
  limit: number;
  cursor?: string;
  readable?: AppFilter;
  mayKnow?: ClusterFilter;
}

/** Of whom `listEntities` tells. */
export interface ListEntitiesRequest {
  readable?: AppFilter;
  mayKnow?: ClusterFilter;
}

/** What `getTimeline` is asked. */
export interface TimelineRequest {
  ref: AppRef;
  /** Entries of one page, 1 to 200. */
  limit: number;
  cursor?: string;
}

/** What `getForecast` is asked. */
export interface ForecastRequest {
  ref: AppRef;
  question: ForecastQuestion;
}

/** What `watchApp` is asked. */
export interface WatchAppRequest {
  ref: AppRef;
  /** The revision that the reader has; a view follows at once unless it is the present one. */
  after?: number;
  /** Ends the stream. */
  signal: AbortSignal;
}

/** What `watchFleet` is asked. */
export interface WatchFleetRequest {
  /** The revision that the reader has; left out, only later changes follow. */
  after?: number;
  signal: AbortSignal;
  readable?: AppFilter;
  mayKnow?: ClusterFilter;
}

/** Which logs of an app are meant. */
export interface LogsRequest {
  ref: AppRef;
  /** What its containers wrote before their last restart. */
  previous: boolean;
}

/** What `watchLogs` is asked. */
export interface WatchLogsRequest extends LogsRequest {
  /** The revision that the reader has; left out, all comes that is kept. */
  after?: number;
  signal: AbortSignal;
}

/**
 * What the API can do. Failures are errors of `@backstage/errors`, whose
 * messages name the object and the next step.
 */
export interface StatefulAppsService {
  listApps(
    request: ListAppsRequest,
    options: CallOptions,
  ): Promise<AppListView>;

  getApp(ref: AppRef, options: CallOptions): Promise<AppView>;

  getHistory(ref: AppRef, options: CallOptions): Promise<HistoryView>;

  /** What happened to an app, also to one that is gone. */
  getTimeline(
    request: TimelineRequest,
    options: CallOptions,
  ): Promise<TimelineView>;

  getAdvice(ref: AppRef, options: CallOptions): Promise<AdviceView>;

  /** What each server of an app says of the others and of raft. */
  getServerViews(ref: AppRef, options: CallOptions): Promise<ServerViewsView>;

  /** What would happen to an app if ... Changes nothing. */
  getForecast(
    request: ForecastRequest,
    options: CallOptions,
  ): Promise<ForecastView>;

  getDrainOrder(ref: AppRef, options: CallOptions): Promise<DrainOrderView>;

  /**
   * The app's views as they change, with heartbeats between them. Whoever reads
   * slowly skips views and gets the newest. Rejects before the first message
   * as `getApp` does.
   */
  watchApp(
    request: WatchAppRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<AppStreamMessage>>;

  /** The end of the logs of all containers of an app, by time. */
  getLogs(request: LogsRequest, options: CallOptions): Promise<LogsView>;

  /** What the containers write, as they write it, with heartbeats between. */
  watchLogs(
    request: WatchLogsRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<LogStreamMessage>>;

  /** The components that StatefulSets describe, of the apps that the caller may read. */
  listEntities(
    request: ListEntitiesRequest,
    options: CallOptions,
  ): Promise<DescribedEntitiesView>;

  /** The rows of the fleet as they change, with heartbeats between them. */
  watchFleet(
    request: WatchFleetRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<FleetStreamMessage>>;
}
