import { AuditorService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import {
  AdviceView,
  AppListView,
  AppRef,
  AppStreamMessage,
  AppView,
  ClusterForecastRequest,
  ClusterForecastView,
  DescribedEntitiesView,
  DrainOrderView,
  FleetStreamMessage,
  ForecastView,
  HistoryView,
  LogStreamMessage,
  LogsView,
  NodesView,
  ServerViewsView,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { CallOptions } from '../lib/http';
import {
  ClusterRequest,
  ForecastRequest,
  ListAppsRequest,
  ListEntitiesRequest,
  LogsRequest,
  StatefulAppsService,
  TimelineRequest,
  WatchAppRequest,
  WatchFleetRequest,
  WatchLogsRequest,
} from './StatefulAppsService';

/** Audits reads. A stream counts as one read, when it opens. */
export class AuditedStatefulAppsService implements StatefulAppsService {
  readonly #inner: StatefulAppsService;
  readonly #auditor: AuditorService;

  constructor(options: {
    inner: StatefulAppsService;
    auditor: AuditorService;
  }) {
    this.#inner = options.inner;
    this.#auditor = options.auditor;
  }

  async listApps(
    request: ListAppsRequest,
    options: CallOptions,
  ): Promise<AppListView> {
    const { entityRef } = request;
    const meta = { queryType: 'list', ...(entityRef && { entityRef }) };
    return this.#audit(meta, options, () =>
      this.#inner.listApps(request, options),
    );
  }

  async getApp(ref: AppRef, options: CallOptions): Promise<AppView> {
    return this.#audit({ queryType: 'by-name', app: { ...ref } }, options, () =>
      this.#inner.getApp(ref, options),
    );
  }

  async getHistory(ref: AppRef, options: CallOptions): Promise<HistoryView> {
    return this.#audit({ queryType: 'history', app: { ...ref } }, options, () =>
      this.#inner.getHistory(ref, options),
    );
  }

  async getTimeline(
    request: TimelineRequest,
    options: CallOptions,
  ): Promise<TimelineView> {
    const meta = { queryType: 'timeline', app: { ...request.ref } };
    return this.#audit(meta, options, () =>
      this.#inner.getTimeline(request, options),
    );
  }

  async getAdvice(ref: AppRef, options: CallOptions): Promise<AdviceView> {
    return this.#audit({ queryType: 'advice', app: { ...ref } }, options, () =>
      this.#inner.getAdvice(ref, options),
    );
  }

  async getServerViews(
    ref: AppRef,
    options: CallOptions,
  ): Promise<ServerViewsView> {
    const meta = { queryType: 'server-views', app: { ...ref } };
    return this.#audit(meta, options, () =>
      this.#inner.getServerViews(ref, options),
    );
  }

  async getForecast(
    request: ForecastRequest,
    options: CallOptions,
  ): Promise<ForecastView> {
    const { ref, question } = request;
    const meta = { queryType: 'forecast', app: { ...ref }, question };
    return this.#audit(meta, options, () =>
      this.#inner.getForecast(request, options),
    );
  }

  async getDrainOrder(
    ref: AppRef,
    options: CallOptions,
  ): Promise<DrainOrderView> {
    const meta = { queryType: 'drain-order', app: { ...ref } };
    return this.#audit(meta, options, () =>
      this.#inner.getDrainOrder(ref, options),
    );
  }

  async getClusterForecast(
    request: ClusterForecastRequest & ClusterRequest,
    options: CallOptions,
  ): Promise<ClusterForecastView> {
    const { cluster, type } = request;
    return this.#audit(
      { queryType: 'cluster-forecast', cluster, type },
      options,
      () => this.#inner.getClusterForecast(request, options),
    );
  }

  async listNodes(
    request: ClusterRequest,
    options: CallOptions,
  ): Promise<NodesView> {
    return this.#audit(
      { queryType: 'nodes', cluster: request.cluster },
      options,
      () => this.#inner.listNodes(request, options),
    );
  }

  async listEntities(
    request: ListEntitiesRequest,
    options: CallOptions,
  ): Promise<DescribedEntitiesView> {
    return this.#audit({ queryType: 'entities' }, options, () =>
      this.#inner.listEntities(request, options),
    );
  }

  async watchApp(
    request: WatchAppRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<AppStreamMessage>> {
    const meta = { queryType: 'stream-by-name', app: { ...request.ref } };
    return this.#audit(meta, options, () =>
      this.#inner.watchApp(request, options),
    );
  }

  async watchFleet(
    request: WatchFleetRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<FleetStreamMessage>> {
    return this.#audit({ queryType: 'stream-list' }, options, () =>
      this.#inner.watchFleet(request, options),
    );
  }

  async getLogs(request: LogsRequest, options: CallOptions): Promise<LogsView> {
    return this.#audit(
      { queryType: 'logs', ...aboutLogs(request) },
      options,
      () => this.#inner.getLogs(request, options),
      'medium',
    );
  }

  async watchLogs(
    request: WatchLogsRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<LogStreamMessage>> {
    return this.#audit(
      { queryType: 'stream-logs', ...aboutLogs(request) },
      options,
      () => this.#inner.watchLogs(request, options),
      'medium',
    );
  }

  async #audit<T>(
    meta: JsonObject,
    { request }: CallOptions,
    read: () => Promise<T>,
    severityLevel: 'low' | 'medium' = 'low',
  ): Promise<T> {
    const event = await this.#auditor.createEvent({
      eventId: 'app-read',
      severityLevel,
      request,
      meta,
    });
    try {
      const result = await read();
      await event.success();
      return result;
    } catch (error) {
      await event.fail({ error: error as Error });
      throw error;
    }
  }
}

function aboutLogs({ ref, previous }: LogsRequest): JsonObject {
  return { app: { ...ref }, previous };
}
