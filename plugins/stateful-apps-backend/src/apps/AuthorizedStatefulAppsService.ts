import { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import { PolicyDecision } from '@backstage/plugin-permission-common';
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
  statefulAppsAppReadPermission,
  stringifyAppRef,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { AppResource } from '@stateful-apps/backstage-plugin-node';
import { AppAuthorizer, EARLIER_APP } from '../auth/AppAuthorizer';
import { LogsAccess } from '../auth/LogsAccess';
import { AppOwners } from '../auth/owners';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { Clock } from '../lib/clock';
import { CallOptions } from '../lib/http';
import { AppStore } from '../status/AppStore';
import { EntityPolls } from './EntityPolls';
import { guardAppStream, guardFleetStream, ReadableApps } from './guardStreams';
import { EntityScopes, ReaderScope, readerScope } from './readerScope';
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

/**
 * Limits callers to the apps that they may read, and to those apps' clusters.
 */
export class AuthorizedStatefulAppsService implements StatefulAppsService {
  readonly #logs: LogsAccess;
  readonly #polls: EntityPolls<ReaderScope>;
  readonly #entityScopes: EntityScopes;

  constructor(
    private readonly options: {
      inner: StatefulAppsService;
      authorizer: AppAuthorizer;
      /**
       * Whether `permission.enabled` is true. Otherwise the framework allows
       * everything.
       */
      isPolicyAsked: boolean;
      /**
       * Applies a decision to one app. Comes from `createConditionAuthorizer`.
       */
      matches: (
        decision: PolicyDecision,
        resource: AppResource | undefined,
      ) => boolean;
      owners: AppOwners;
      store: AppStore;
      deleted?: Pick<DeletedApps, 'readable'>;
      clock: Clock;
      auth: AuthService;
    },
  ) {
    this.#logs = new LogsAccess(options);
    this.#polls = new EntityPolls(options.clock);
    this.#entityScopes = new EntityScopes(options);
  }

  async listApps(
    request: ListAppsRequest,
    options: CallOptions,
  ): Promise<AppListView> {
    const { entityRef } = request;
    const load = () => this.#entityScopes.of(options.credentials);
    const list = ({ readable, mayKnow, couldRead }: ReaderScope) =>
      this.options.inner.listApps(
        { ...request, readable, mayKnow, couldRead },
        options,
      );
    return entityRef
      ? this.#polls.serve(entityRef, options.credentials, load, list)
      : list(await this.#scope(options));
  }

  async getApp(ref: AppRef, options: CallOptions): Promise<AppView> {
    await this.#require(ref, options);
    return this.#present(
      await this.options.inner.getApp(ref, options),
      options,
    );
  }

  async getHistory(ref: AppRef, options: CallOptions): Promise<HistoryView> {
    await this.#require(ref, options);
    return this.options.inner.getHistory(ref, options);
  }

  async getTimeline(
    request: TimelineRequest,
    options: CallOptions,
  ): Promise<TimelineView> {
    await this.#require(request.ref, options).catch(async refusal => {
      // A deleted app has no owners, so its last known ones count.
      const couldRead = await this.options.authorizer.matcher(
        statefulAppsAppReadPermission,
        options.credentials,
      );
      const id = stringifyAppRef(request.ref);
      const found = this.options.deleted?.readable(
        app => stringifyAppRef(app.ref) === id && couldRead(app),
      );
      if (!found?.length) throw refusal;
    });
    const view = await this.options.inner.getTimeline(request, options);
    const { readsEarlier, present } =
      await this.options.authorizer.readableSets(
        request.ref,
        options.credentials,
      );
    const since = Date.parse(present?.creationTimestamp ?? '');
    const isEarlier = (at: string) => !(Date.parse(at) >= since);
    const items = await Promise.all(
      view.items
        // Actions name users and their reasons, which belong to the earlier app's owners.
        .filter(
          ({ lane, at }) => readsEarlier || lane !== 'action' || !isEarlier(at),
        )
        .map(entry =>
          this.#logs.filter(
            entry,
            request.ref,
            options.credentials,
            isEarlier(entry.at) ? EARLIER_APP : undefined,
          ),
        ),
    );
    return { ...view, items };
  }

  async getAdvice(ref: AppRef, options: CallOptions): Promise<AdviceView> {
    await this.#require(ref, options);
    return this.options.inner.getAdvice(ref, options);
  }

  async getServerViews(
    ref: AppRef,
    options: CallOptions,
  ): Promise<ServerViewsView> {
    await this.#require(ref, options);
    return this.options.inner.getServerViews(ref, options);
  }

  async getForecast(
    request: ForecastRequest,
    options: CallOptions,
  ): Promise<ForecastView> {
    await this.#require(request.ref, options);
    return this.options.inner.getForecast(request, options);
  }

  async getDrainOrder(
    ref: AppRef,
    options: CallOptions,
  ): Promise<DrainOrderView> {
    await this.#require(ref, options);
    return this.options.inner.getDrainOrder(ref, options);
  }

  async getClusterForecast(
    request: ClusterForecastRequest & ClusterRequest,
    options: CallOptions,
  ): Promise<ClusterForecastView> {
    const { readable, mayKnow } = await this.#scope(options);
    return this.options.inner.getClusterForecast(
      { ...request, readable, mayKnow },
      options,
    );
  }

  async listNodes(
    request: ClusterRequest,
    options: CallOptions,
  ): Promise<NodesView> {
    const { readable, mayKnow } = await this.#scope(options);
    return this.options.inner.listNodes(
      { ...request, readable, mayKnow },
      options,
    );
  }

  async listEntities(
    request: ListEntitiesRequest,
    options: CallOptions,
  ): Promise<DescribedEntitiesView> {
    const { whole, ...scope } = await this.#scope(options);
    const view = await this.options.inner.listEntities(
      { ...request, ...scope },
      options,
    );
    return whole
      ? view
      : { ...view, complete: false, incompleteClusters: undefined };
  }

  async watchApp(
    request: WatchAppRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<AppStreamMessage>> {
    await this.#require(request.ref, options);
    const messages = await this.options.inner.watchApp(request, options);
    return guardAppStream(this.#presentAll(messages, options), {
      clock: this.options.clock,
      expiresAt: options.credentials.expiresAt,
      recheck: () => this.#require(request.ref, options),
    });
  }

  async watchFleet(
    request: WatchFleetRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<FleetStreamMessage>> {
    const { store, inner, clock } = this.options;
    const apps = new ReadableApps(store, await this.#scope(options));
    const messages = await inner.watchFleet(
      {
        ...request,
        readable: record => apps.mayRead(record),
        mayKnow: cluster => apps.mayKnow(cluster),
      },
      options,
    );
    return guardFleetStream(messages, {
      clock,
      expiresAt: options.credentials.expiresAt,
      recheck: async () => apps.replace(await this.#scope(options)),
    });
  }

  async getLogs(request: LogsRequest, options: CallOptions): Promise<LogsView> {
    await this.#requireLogs(request.ref, options);
    return this.options.inner.getLogs(request, options);
  }

  async watchLogs(
    request: WatchLogsRequest,
    options: CallOptions,
  ): Promise<AsyncIterable<LogStreamMessage>> {
    await this.#requireLogs(request.ref, options);
    const messages = await this.options.inner.watchLogs(request, options);
    return guardAppStream(messages, {
      clock: this.options.clock,
      expiresAt: options.credentials.expiresAt,
      recheck: () => this.#requireLogs(request.ref, options),
    });
  }

  /** Marks the siblings that the caller may read, and removes probe output unless the caller may read the app's logs. */
  async #present(
    stored: AppView,
    { credentials }: CallOptions,
  ): Promise<AppView> {
    const mayRead =
      stored.siblings &&
      (await this.#scope({ credentials }).catch(() => undefined))?.readable;
    const view: AppView = mayRead
      ? {
          ...stored,
          siblings: stored.siblings?.map(it => {
            const record = this.options.store.get({
              ...stored.ref,
              name: it.name,
            });
            return record && mayRead(record) ? { ...it, isReadable: true } : it;
          }),
        }
      : stored;
    const isHidden =
      view.identities.some(it => it.probeOutput) &&
      // An unavailable policy hides the output, and not the status.
      (await this.#logs.refusalOf(view.ref, credentials).catch(() => true));
    if (!isHidden) return view;
    return {
      ...view,
      identities: view.identities.map(it => ({
        ...it,
        probeOutput: undefined,
      })),
    };
  }

  async *#presentAll(
    messages: AsyncIterable<AppStreamMessage>,
    options: CallOptions,
  ): AsyncGenerator<AppStreamMessage> {
    for await (const message of messages) {
      yield message.type === 'view'
        ? { ...message, view: await this.#present(message.view, options) }
        : message;
    }
  }

  async #requireLogs(ref: AppRef, { credentials }: CallOptions): Promise<void> {
    const why = await this.#logs.refusalOf(ref, credentials);
    if (why !== undefined) throw new NotAllowedError(why);
  }

  #require(ref: AppRef, { credentials }: CallOptions): Promise<void> {
    return this.options.authorizer.require(
      statefulAppsAppReadPermission,
      ref,
      credentials,
    );
  }

  #scope({ credentials }: CallOptions): Promise<ReaderScope> {
    return readerScope(this.options, credentials);
  }
}
