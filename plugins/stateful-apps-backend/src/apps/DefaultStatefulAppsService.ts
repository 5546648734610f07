import { InputError, ServiceUnavailableError } from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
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
import {
  advise,
  appUidOf,
  compareServerViews,
  detailsOf,
  drainOrder,
  forecast,
  notCheckedByForecast,
  replacementView,
  selectNodes,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';
import { AccessControl } from '../auth/AccessControl';
import { AppOwners, describedComponent } from '../auth/owners';
import { CreateSettings } from '../create/settings';
import { HistoryStore } from '../history/HistoryStore';
import { LeftoversService } from '../leftovers/LeftoversService';
import { DeletedApps } from '../leftovers/DeletedApps';
import { Clock, isoTime } from '../lib/clock';
import { CallOptions, principalKey } from '../lib/http';
import { AppLogs } from '../logs/AppLogs';
import { ViewerTracker } from '../probe/ViewerTracker';
import { AppLookup } from '../state/AppLookup';
import { AppStore } from '../state/AppStore';
import { ClusterDirectory } from '../state/sources';
import { TimelineStore } from '../timeline/TimelineStore';
import { FleetWatcher } from '../watch/types';
import { AppEntities } from './AppEntities';
import { ClusterForecasts } from './ClusterForecasts';
import {
  findIncompleteClusters,
  progressOf,
  selectForEntity,
} from './entitySelection';
import {
  countStates,
  decodeCursor,
  encodeCursor,
  matchesQuery,
  pageOfRows,
  visibleClusters,
} from './query';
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
import { streamApp, streamFleet, streamLogs } from './streams';

/** A timeline cursor: the timestamp and ID of the page's last entry. */
const entrySchema = z.tuple([z.string().max(32), z.int32()]);

/**
 * Serves requests from the store. Decorators handle authorization and auditing.
 */
export class DefaultStatefulAppsService implements StatefulAppsService {
  readonly #forecasts: ClusterForecasts;

  constructor(
    private readonly options: {
      store: AppStore;
      clusters: ClusterDirectory;
      fleet: Pick<FleetWatcher, 'clusters'>;
      apps: AppLookup;
      entities: AppEntities;
      deleted?: DeletedApps;
      history: HistoryStore;
      timelines: TimelineStore;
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
  }

  async listApps(
    request: ListAppsRequest,
    { credentials }: CallOptions,
  ): Promise<AppListView> {
    const { store, catalog, clock, control, entities } = this.options;
    const past = this.options.deleted;
    const { entityRef, states, readable, mayKnow } = request;
    const all = [...store.records()].filter(it => readable?.(it) ?? true);
    // Taken first, because the rows lack changes made during the catalog call.
    const { revision } = store;
    const directory = this.options.clusters;
    const ofFleet = progressOf(directory);
    const ofEach = directory
      .statuses()
      .map(({ name }) => ({ name, ...progressOf(directory, name) }));
    const asked = ofEach.filter(it => request.clusters?.includes(it.name));
    const ofAsked =
      asked.length === 0
        ? ofFleet
        : {
            asOf: asked.map(it => it.asOf).sort()[0],
            isLoading: asked.some(it => it.isLoading),
          };
    const clusters = visibleClusters(directory, mayKnow);
    // Bare pods are not apps, so callers with limited access do not see them.
    const fleet = (mayKnow?.() ?? true) ? this.options.fleet : undefined;
    const isListed =
      (ofEach.length > 0 || !ofFleet.isLoading) &&
      clusters.problems.length === 0;
    const among = {
      all,
      deleted: entityRef ? past?.readable(request.couldRead) : undefined,
      fleet,
      progress: ofEach,
      ...(isListed && { clusters: clusters.statuses }),
    };
    const {
      records,
      problems,
      progress = ofAsked,
      deleted,
    } = entityRef
      ? await selectForEntity(catalog, credentials, entityRef, among)
      : { records: all, problems: [] };
    const now = clock.now();
    const usesOwners = request.mine || request.owners || request.search;
    if (usesOwners) await this.options.owners.load(records);
    const claims = request.mine && (await control.ownerClaims(credentials));
    const searched = request.search
      ? await entities.of(records, credentials)
      : [];
    const matching = records.filter((it, index) => {
      const owners = usesOwners ? this.options.owners.of(it) : [];
      return (
        (!claims || owners.some(owner => claims.includes(owner))) &&
        matchesQuery(it, request, now, owners, searched[index])
      );
    });
    const rows = states?.length
      ? matching.filter(({ summary }) => states.includes(summary.state))
      : matching;
    const { page, nextCursor } = pageOfRows(rows, request);
    const [entityRefs] = await Promise.all([
      entities.of(page, credentials),
      usesOwners || this.options.owners.load(page),
    ]);
    const owners = page.map(it => [...new Set(this.options.owners.of(it))]);
    const gone = deleted ?? (await past?.recent(request, claims));
    const allProblems = [
      ...clusters.problems,
      ...problems,
      ...(request.mine || request.owners
        ? this.options.owners.problemsOf(records)
        : []),
    ];
    return {
      items: page.map(({ summary, view }, index) => ({
        ...summary,
        ...((request.details || entityRef) && { details: detailsOf(view) }),
        entityRefs: entityRefs[index].length ? entityRefs[index] : undefined,
        owners: owners[index].length ? owners[index] : undefined,
      })),
      ...(nextCursor && { nextCursor }),
      total: rows.length,
      ...countStates(matching.map(({ summary }) => summary)),
      clusters: clusters.statuses,
      revision,
      asOf: progress.asOf,
      ...(progress.isLoading && { loading: true }),
      sentAt: isoTime(clock),
      ...(allProblems.length > 0 && { problems: allProblems }),
      ...(await past?.describeAll(gone, credentials)),
    };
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
    return { asOf, items, ...(nextCursor && { nextCursor }) };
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
