import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AdviceView,
  AppListView,
  AppRef,
  AppStreamMessage,
  AppView,
  BackupRun,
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
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import {
  drainOrder,
  forecast,
  notCheckedByForecast,
  selectNodes,
} from '@stateful-apps/engine/forecast';
import { advise } from '@stateful-apps/engine/recommendations';
import {
  compareServerViews,
  replacementView,
} from '@stateful-apps/engine/status';
import { z } from 'zod';
import { AccessControl } from '../auth/AccessControl';
import { AppOwners, describedComponent } from '../auth/owners';
import { CreateSettings } from '../create/settings';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { LostApps } from '../deletedApps/LostApps';
import { LeftoversService } from '../deletedApps/LeftoversService';
import { TimelineStore } from '../history/timeline/TimelineStore';
import { Clock, isoTime } from '../lib/clock';
import { CallOptions, principalKey } from '../lib/http';
import { AppLogs } from '../logs/AppLogs';
import { ViewerTracker } from '../probe/ViewerTracker';
import { HistoryStore } from '../records/HistoryStore';
import { AppLookup } from '../status/AppLookup';
import { AppRecord, AppStore } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { FleetWatcher } from '../watch/types';
import { AppEntities } from './AppEntities';
import { AppLister } from './AppLister';
import { ClusterForecasts } from './ClusterForecasts';
import { findIncompleteClusters } from './entitySelection';
import { decodeCursor, encodeCursor } from '../lib/cursor';
import { visibleClusters } from './query';
import {
  ClusterRequest,
  ForecastRequest,
  ListAppsRequest,
  ListEntitiesRequest,
  LogsRequest,
  TimelineRequest,
  WatchAppRequest,
  WatchFleetRequest,
  WatchLogsRequest,
} from './requests';
import { streamApp, streamFleet, streamLogs } from './streams';

/** A timeline cursor: the timestamp and ID of the page's last entry. */
const entrySchema = z.tuple([z.string().max(32), z.int32()]);

/** Serves the read API from the store. Its routes check permissions and audit. */
export class StatefulAppsService {
  readonly #forecasts: ClusterForecasts;
  readonly #lister: AppLister;

  constructor(
    private readonly options: {
      store: AppStore;
      clusters: ClusterDirectory;
      fleet: Pick<FleetWatcher, 'clusters'>;
      apps: AppLookup;
      entities: AppEntities;
      deleted?: DeletedApps;
      lost?: LostApps;
      history: HistoryStore;
      timelines: TimelineStore;
      scheduledRuns?: (record: AppRecord) => Promise<BackupRun[]>;
      logs: AppLogs;
      viewers: ViewerTracker;
      catalog: CatalogService;
      clock: Clock;
      settings: CreateSettings;
      owners: AppOwners;
      control: AccessControl;
      leftovers: LeftoversService;
    },
  ) {
    this.#forecasts = new ClusterForecasts(options);
    this.#lister = new AppLister(options);
  }

  async listApps(
    request: ListAppsRequest,
    { credentials }: CallOptions,
  ): Promise<AppListView> {
    return this.#lister.list(request, credentials);
  }

  async getApp(ref: AppRef, { credentials }: CallOptions): Promise<AppView> {
    const { apps, viewers, clusters, entities, clock } = this.options;
    const record = apps.record(ref);
    viewers.touch(ref);
    const asOf = clusters.asOf(ref.cluster, ref.namespace);
    const [[entityRefs], hidden] = await Promise.all([
      entities.of([record], credentials),
      entities.hidden(record.view.entityRefs, credentials),
    ]);
    const pointedAt = record.view.entityRefs.filter(it => !hidden.has(it));
    const isSame =
      entityRefs.length === pointedAt.length &&
      entityRefs.every(each => pointedAt.includes(each));
    return {
      ...record.view,
      entityRefs,
      ...(!isSame && { pointedAt }),
      asOf,
      sentAt: isoTime(clock),
    };
  }

  async getHistory(ref: AppRef): Promise<HistoryView> {
    const { statefulSet } = this.options.apps.record(ref);
    const changes = await this.options.history.list(
      ref.cluster,
      appUidOf(statefulSet),
    );
    return {
      items: changes.map(change => ({
        ordinal: change.ordinal,
        ...replacementView(change),
      })),
    };
  }

  /** The app's timeline, even if the app was deleted. */
  async getTimeline({
    ref,
    limit,
    cursor,
  }: TimelineRequest): Promise<TimelineView> {
    const { timelines, apps, clusters } = this.options;
    const [at, id] = cursor ? decodeCursor(entrySchema, cursor) : [];
    const before = at && id ? { at, id } : undefined;
    const { items, next } = await timelines.list(ref, {
      limit,
      before,
    });
    if (items.length === 0 && !before) apps.record(ref);
    const nextCursor = next && encodeCursor([next.at, next.id]);
    const asOf = clusters.asOf(ref.cluster, ref.namespace);
    const record = before ? undefined : this.options.store.get(ref);
    const runs = record && (await this.options.scheduledRuns?.(record));
    return {
      asOf,
      items,
      ...(runs?.[0] && { scheduledRuns: runs }),
      ...(nextCursor && { nextCursor }),
    };
  }

  async getAdvice(ref: AppRef): Promise<AdviceView> {
    const inputs = this.options.apps.inputsOf(ref);
    return {
      ...advise(inputs),
      asOf: this.options.clusters.asOf(ref.cluster, ref.namespace),
    };
  }

  async getServerViews(ref: AppRef): Promise<ServerViewsView> {
    const { viewers, apps, clusters } = this.options;
    // Servers are probed more often while someone views the app.
    viewers.touch(ref);
    const inputs = await apps.freshInputsOf(ref);
    const asOf = clusters.asOf(ref.cluster, ref.namespace);
    return { ...compareServerViews(inputs), asOf };
  }

  async getForecast({ ref, question }: ForecastRequest): Promise<ForecastView> {
    const inputs = this.options.apps.inputsOf(ref);
    const asOf = this.options.clusters.asOf(ref.cluster, ref.namespace);
    if (question.type === 'replace-nodes' || question.type === 'zone-outage') {
      const { error } = selectNodes(inputs.nodes, question);
      if (error && inputs.nodes.length > 0) throw new InputError(error);
    }
    const notChecked = notCheckedByForecast(inputs);
    return { ...forecast(inputs, question), notChecked, question, asOf };
  }

  async getDrainOrder(ref: AppRef): Promise<DrainOrderView> {
    const inputs = this.options.apps.inputsOf(ref);
    return {
      ...drainOrder(inputs),
      asOf: this.options.clusters.asOf(ref.cluster, ref.namespace),
    };
  }

  async getClusterForecast(
    request: ClusterForecastRequest & ClusterRequest,
    caller: CallOptions,
  ): Promise<ClusterForecastView> {
    return this.#forecasts.forecast(request, caller);
  }

  async listNodes(request: ClusterRequest): Promise<NodesView> {
    return this.#forecasts.listNodes(request);
  }

  async listEntities({
    readable,
    mayKnow,
  }: ListEntitiesRequest): Promise<DescribedEntitiesView> {
    const { settings, store, clusters } = this.options;
    // An empty answer would remove the components from the catalog.
    if (settings.fault) throw new ServiceUnavailableError(settings.fault);
    const items = [...store.records()].flatMap(record => {
      const { ref } = record.view;
      const described = describedComponent(record, settings);
      if (!described || !(readable?.(record) ?? true)) return [];
      const createdAt = record.statefulSet.creationTimestamp;
      return [{ ref, ...described, ...(createdAt && { createdAt }) }];
    });
    const { statuses } = visibleClusters(clusters, mayKnow);
    const incompleteClusters = findIncompleteClusters(clusters, settings);
    const complete = incompleteClusters.length === 0;
    return {
      items,
      complete,
      ...(!complete && { incompleteClusters }),
      clusters: statuses,
    };
  }

  /** A slow client skips to the newest view. Rejects like `getApp` before the first message. */
  async watchApp(
    { ref, after, signal }: WatchAppRequest,
    { credentials }: CallOptions,
  ): Promise<AsyncIterable<AppStreamMessage>> {
    const { store, clock } = this.options;
    this.options.apps.record(ref);
    const close = this.options.viewers.open(ref);
    if (signal.aborted) close();
    signal.addEventListener('abort', close, { once: true });
    return streamApp({
      store,
      clock,
      ref,
      after,
      signal,
      asOf: () => this.options.clusters.asOf(ref.cluster, ref.namespace),
      hidden: refs => this.options.entities.hidden(refs, credentials),
    });
  }

  async watchFleet(
    { after, signal, readable, mayKnow }: WatchFleetRequest,
    { credentials }: CallOptions,
  ): Promise<AsyncIterable<FleetStreamMessage>> {
    const { store, clusters, clock, entities } = this.options;
    return streamFleet({
      store,
      clusters,
      clock,
      after,
      signal,
      readable,
      mayKnow,
      hidden: refs => entities.hidden(refs, credentials),
    });
  }

  async getLogs(
    { ref, previous }: LogsRequest,
    { credentials }: CallOptions,
  ): Promise<LogsView> {
    this.options.apps.record(ref);
    const reading = new AbortController();
    const { signal } = reading;
    const reader = principalKey(credentials);
    const log = this.options.logs.open(ref, { previous, reader, signal });
    try {
      await log.opened;
      return {
        revision: log.end,
        sources: log.sources(),
        entries: log.entries(),
      };
    } finally {
      reading.abort();
    }
  }

  async watchLogs(
    { ref, previous, after, signal }: WatchLogsRequest,
    { credentials }: CallOptions,
  ): Promise<AsyncIterable<LogStreamMessage>> {
    const { apps, logs, clock } = this.options;
    apps.record(ref);
    const reader = principalKey(credentials);
    const log = logs.open(ref, { previous, reader, signal });
    return streamLogs({ log, clock, after, signal });
  }
}
