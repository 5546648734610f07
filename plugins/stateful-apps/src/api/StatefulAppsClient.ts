import { DiscoveryApi, FetchApi } from '@backstage/core-plugin-api';
import { ResponseError } from '@backstage/errors';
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
  wholeView,
} from '@stateful-apps/backstage-plugin-common';
import { AppListQuery } from './AppListQuery';
import { BackupsApi } from './BackupsApi';
import { isStreamMessage } from './isStreamMessage';
import { readEventStream } from './readEventStream';
import { repairQuery } from './repairQuery';
import {
  LogsOptions,
  RequestOptions,
  StatefulAppsApi,
  StreamOptions,
  TimelinePage,
} from './StatefulAppsApi';

/**
 * Talks to the `stateful-apps` backend as the signed-in user.
 *
 * @public
 */
export class StatefulAppsClient implements StatefulAppsApi {
  readonly #discoveryApi: DiscoveryApi;
  readonly #fetchApi: FetchApi;

  /** {@inheritDoc StatefulAppsApi.backups} */
  readonly backups: BackupsApi = {
    list: ref => this.#getJson(`${appPath(ref)}/backups`),
    create: ref => this.#postJson(`${appPath(ref)}/backups`, {}),
    upload: async (ref, snapshot) => {
      const response = await this.#request(`${appPath(ref)}/backups/upload`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/octet-stream' },
        body: snapshot,
      });
      return response.json();
    },
    download: async (ref, id) => {
      const path = `${backupPath(ref, id)}/download`;
      return (await this.#request(path, {})).blob();
    },
    diff: (ref, id, { prefix, values } = {}) => {
      const query = parametersOf({ prefix, values: values || undefined });
      return this.#getJson(`${backupPath(ref, id)}/diff?${query}`);
    },
    rehearse: (ref, id) =>
      this.#postJson(`${backupPath(ref, id)}/rehearsals`, {}),
  };

  constructor(options: { discoveryApi: DiscoveryApi; fetchApi: FetchApi }) {
    this.#discoveryApi = options.discoveryApi;
    this.#fetchApi = options.fetchApi;
  }

  /** {@inheritDoc StatefulAppsApi.listApps} */
  async listApps(
    query: AppListQuery,
    options?: RequestOptions,
  ): Promise<AppListView> {
    return this.#getJson(`/apps?${parametersOf({ ...query })}`, options);
  }

  /** {@inheritDoc StatefulAppsApi.getApp} */
  async getApp(ref: AppRef, options?: RequestOptions): Promise<AppView> {
    const { signal } = options ?? {};
    const response = await this.#request(appPath(ref), { signal });
    const view = wholeView(await response.json());
    // Where the browser's cache has the answer and the backend said that it
    // still holds, the body is the old one; only the headers are new.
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
    return this.#getJson(
      `${appPath(ref)}/timeline?${parametersOf({ ...page })}`,
      options,
    );
  }

  /** {@inheritDoc StatefulAppsApi.getTrends} */
  async getTrends(
    ref: AppRef,
    range: TrendRange,
    options?: RequestOptions,
  ): Promise<TrendsView> {
    const query = parametersOf({ range });
    return this.#getJson(`${appPath(ref)}/trends?${query}`, options);
  }

  /** {@inheritDoc StatefulAppsApi.getAdvice} */
  async getAdvice(ref: AppRef, options?: RequestOptions): Promise<AdviceView> {
    return this.#getJson(`${appPath(ref)}/advice`, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepairPlan} */
  async getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options?: RequestOptions,
  ): Promise<RepairPlanView> {
    return this.#getJson(
      `${appPath(ref)}/repair-plan?${repairQuery(request)}`,
      options,
    );
  }

  /** {@inheritDoc StatefulAppsApi.approveRepair} */
  async approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options?: RequestOptions,
  ): Promise<RepairRun> {
    return this.#postJson(`${appPath(ref)}/repairs`, approval, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepairs} */
  async getRepairs(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<RepairsView> {
    return this.#getJson(`${appPath(ref)}/repairs`, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepair} */
  async getRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun> {
    return this.#getJson(repairPath(ref, id), options);
  }

  /** {@inheritDoc StatefulAppsApi.cancelRepair} */
  async cancelRepair(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairRun> {
    return this.#postJson(`${repairPath(ref, id)}/cancel`, {}, options);
  }

  /** {@inheritDoc StatefulAppsApi.getRepairBackups} */
  async getRepairBackups(
    ref: AppRef,
    id: string,
    options?: RequestOptions,
  ): Promise<RepairBackupsView> {
    return this.#getJson(`${repairPath(ref, id)}/backups`, options);
  }

  /** {@inheritDoc StatefulAppsApi.readRepairBackup} */
  async readRepairBackup(
    ref: AppRef,
    id: string,
    name: string,
    options: RequestOptions = {},
  ): Promise<Blob> {
    const path = `${repairPath(ref, id)}/backups/${encodeURIComponent(name)}`;
    const response = await this.#request(path, { signal: options.signal });
    return response.blob();
  }

  /** {@inheritDoc StatefulAppsApi.getServerViews} */
  async getServerViews(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<ServerViewsView> {
    return this.#getJson(`${appPath(ref)}/server-views`, options);
  }

  /** {@inheritDoc StatefulAppsApi.getForecast} */
  async getForecast(
    ref: AppRef,
    question: ForecastQuestion,
    options?: RequestOptions,
  ): Promise<ForecastView> {
    return this.#postJson(`${appPath(ref)}/forecast`, question, options);
  }

  /** {@inheritDoc StatefulAppsApi.getDrainOrder} */
  async getDrainOrder(
    ref: AppRef,
    options?: RequestOptions,
  ): Promise<DrainOrderView> {
    return this.#getJson(`${appPath(ref)}/drain-order`, options);
  }

  /** {@inheritDoc StatefulAppsApi.getLogs} */
  async getLogs(ref: AppRef, options: LogsOptions = {}): Promise<LogsView> {
    const { previous = false } = options;
    return this.#getJson(`${appPath(ref)}/logs?previous=${previous}`, options);
  }

  /** {@inheritDoc StatefulAppsApi.streamLogs} */
  streamLogs(
    ref: AppRef,
    options: LogsOptions & StreamOptions = {},
  ): AsyncIterable<LogStreamMessage> {
    const { previous = false } = options;
    return this.#stream<LogStreamMessage>(
      `${appPath(ref)}/logs/events?previous=${previous}`,
      options,
    );
  }

  /** {@inheritDoc StatefulAppsApi.streamApp} */
  async *streamApp(
    ref: AppRef,
    options?: StreamOptions,
  ): AsyncIterable<AppStreamMessage> {
    const messages = this.#stream<AppStreamMessage>(
      `${appPath(ref)}/events`,
      options,
    );
    for await (const message of messages) {
      yield message.type === 'view'
        ? { ...message, view: wholeView(message.view) }
        : message;
    }
  }

  /** {@inheritDoc StatefulAppsApi.streamFleet} */
  streamFleet(options?: StreamOptions): AsyncIterable<FleetStreamMessage> {
    return this.#stream<FleetStreamMessage>('/events', options);
  }

  /** {@inheritDoc StatefulAppsApi.getCreateOptions} */
  async getCreateOptions(options?: RequestOptions): Promise<CreateOptionsView> {
    return this.#getJson('/create/options', options);
  }

  /** {@inheritDoc StatefulAppsApi.preflight} */
  async preflight(
    request: CreateAppRequest,
    options?: RequestOptions,
  ): Promise<PreflightReport> {
    return this.#postJson('/create/preflight', request, options);
  }

  async *#stream<TMessage extends { type: string; revision: number }>(
    path: string,
    options: StreamOptions = {},
  ): AsyncGenerator<TMessage> {
    const { after, signal } = options;
    const joint = path.includes('?') ? '&' : '?';
    const query = after === undefined ? '' : `${joint}after=${after}`;
    const response = await this.#request(`${path}${query}`, {
      signal,
      headers: { Accept: 'text/event-stream' },
    });
    for await (const message of readEventStream(response)) {
      if (!isStreamMessage(message)) {
        throw new Error(
          `The event stream ${path} sent something that is no message`,
        );
      }
      yield message as TMessage;
    }
  }

  async #getJson<TBody>(
    path: string,
    options: RequestOptions = {},
  ): Promise<TBody> {
    const response = await this.#request(path, { signal: options.signal });
    return response.json();
  }

  async #postJson<TBody>(
    path: string,
    body: object,
    options: RequestOptions = {},
  ): Promise<TBody> {
    const response = await this.#request(path, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
      signal: options.signal,
    });
    return response.json();
  }

  async #request(path: string, init: RequestInit): Promise<Response> {
    const baseUrl = await this.#discoveryApi.getBaseUrl('stateful-apps');
    const response = await this.#fetchApi.fetch(`${baseUrl}${path}`, init);
    if (!response.ok) throw await ResponseError.fromResponse(response);
    return response;
  }
}

function parametersOf(query: Record<string, unknown>): URLSearchParams {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined && value !== '') {
      parameters.set(name, String(value));
    }
  }
  return parameters;
}

function appPath({ cluster, namespace, name }: AppRef): string {
  return `/apps/${[cluster, namespace, name]
    .map(encodeURIComponent)
    .join('/')}`;
}

function backupPath(ref: AppRef, id: string): string {
  return `${appPath(ref)}/backups/${encodeURIComponent(id)}`;
}

function repairPath(ref: AppRef, id: string): string {
  return `${appPath(ref)}/repairs/${encodeURIComponent(id)}`;
}
