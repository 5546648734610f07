import {
  AdviceView,
  AppListView,
  AppStreamMessage,
  AppView,
  DrainOrderView,
  FleetStreamMessage,
  ForecastQuestion,
  ForecastView,
  LeftoverClaimsView,
  LogStreamMessage,
  LogsView,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRun,
  RepairsView,
  ServerViewsView,
  statefulAppsPermissions,
  TimelineEntry,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { waitFor } from '@testing-library/react';
import { delay, http, HttpResponse } from 'msw';
import { appList } from './appList';
import { emptyTrends } from './emptyTrends';
import { NOW } from './now';

const BASE = 'http://localhost:7007/api/stateful-apps';

type Message = AppStreamMessage | FleetStreamMessage | LogStreamMessage;

/**
 * An HTTP backend that serves recorded apps. Tests send its stream messages.
 */
export class FakeBackend {
  /** The URLs of the requested streams, with their queries. */
  readonly streamsAsked: string[] = [];
  /** The queries of the list requests. */
  readonly listsAsked: URLSearchParams[] = [];
  /** While set, every route returns this error. */
  failure?: {
    status: number;
    name: string;
    message: string;
    /** The running repair that conflicts with a new one. */
    repair?: object;
  };
  /** While true, requests never get a response. */
  isSilent = false;
  /** Newest first. */
  timeline: TimelineEntry[] = [];
  /** Returned instead of the timeline while it is set. */
  timelineFailure?: FakeBackend['failure'];
  leftovers: LeftoverClaimsView = { items: [], problems: [] };
  /** Replaces fields of the empty trends. */
  trends: Partial<TrendsView> = {};
  /** Returned instead of the trends while it is set. */
  trendsFailure?: FakeBackend['failure'];
  /** The ranges that were requested. */
  readonly trendsAsked: TrendRange[] = [];
  advice: AdviceView = { items: [], notChecked: [], asOf: NOW };
  /** Returned instead of the recommendations while it is set. */
  adviceFailure?: FakeBackend['failure'];
  /** The number of recommendation requests. */
  adviceAsked = 0;
  serverViews: ServerViewsView = {
    servers: [],
    members: [],
    otherClients: 0,
    differences: [],
    notTold: [],
    asOf: NOW,
  };
  /** Returned for every plan request. */
  repairPlan?: RepairPlanView;
  repairs: RepairsView = { repairs: [] };
  /** The backup files of every repair. Each file's content is its name. */
  repairBackups: RepairBackupsView = { backups: [] };
  /** Returned instead of the repairs while it is set. */
  repairsFailure?: FakeBackend['failure'];
  /** The queries of the plan requests. */
  readonly plansAsked = new Set<string>();
  /** The approvals that were received. */
  readonly approvals: RepairApproval[] = [];
  /** Builds the response to an approval. */
  approve?: (approval: RepairApproval) => RepairRun;
  /** Returned instead of an approval's response while it is set. */
  approvalFailure?: FakeBackend['failure'];

  /** Returned instead of the server views while it is set. */
  serverViewsFailure?: FakeBackend['failure'];
  /** The number of server view requests. */
  serverViewsAsked = 0;

  /** Builds the response to a forecast request. */
  forecast?: (question: ForecastQuestion) => ForecastView;
  /** Returned instead of forecasts while it is set. */
  forecastFailure?: FakeBackend['failure'];
  drainOrder: DrainOrderView = { sentence: 'No node.', nodes: [], asOf: NOW };
  recoveryCheck = (_method: string): object => ({ asOf: NOW });
  logs: LogsView = { revision: 1, sources: [], entries: [] };
  /** The logs from before the last restart. */
  previousLogs: LogsView = { revision: 1, sources: [], entries: [] };
  /** Returned instead of the logs while it is set. */
  logsFailure?: FakeBackend['failure'];
  list: AppListView;
  /** The open streams and their paths. */
  readonly #streams = new Map<
    ReadableStreamDefaultController<Uint8Array>,
    string
  >();

  constructor(
    public views: AppView[],
    more: Partial<AppListView> = {},
  ) {
    this.list = appList(views, more);
  }

  readonly handlers = [
    http.get(`${BASE}/access`, () =>
      HttpResponse.json({
        permissions: statefulAppsPermissions.map(it => it.name),
      }),
    ),
    http.get(`${BASE}/apps`, ({ request }) => {
      this.listsAsked.push(new URL(request.url).searchParams);
      return this.#answer(this.list);
    }),
    http.get(`${BASE}/events`, ({ request }) => this.#stream(request)),
    http.get(`${BASE}/apps/:cluster/:namespace/:name`, ({ params }) => {
      const view = this.views.find(({ ref }) => ref.name === params.name);
      return this.#answer(view);
    }),
    http.get(
      `${BASE}/apps/:cluster/:namespace/:name/timeline`,
      ({ request }) => {
        const query = new URL(request.url).searchParams;
        const start = Number(query.get('cursor') ?? 0);
        const end = start + Number(query.get('limit'));
        return this.#answer(
          {
            asOf: NOW,
            items: this.timeline.slice(start, end),
            ...(end < this.timeline.length && { nextCursor: String(end) }),
          },
          this.timelineFailure,
        );
      },
    ),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/trends`, ({ request }) => {
      const range = new URL(request.url).searchParams.get(
        'range',
      ) as TrendRange;
      this.trendsAsked.push(range);
      const trends = { ...emptyTrends(range), ...this.trends };
      return this.#answer(trends, this.trendsFailure);
    }),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/restore-tests`, () =>
      HttpResponse.json({ items: [] }),
    ),
    http.get(`${BASE}/leftover-claims`, () =>
      HttpResponse.json(this.leftovers),
    ),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/advice`, () => {
      this.adviceAsked += 1;
      return this.#answer(this.advice, this.adviceFailure);
    }),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/server-views`, () => {
      this.serverViewsAsked += 1;
      return this.#answer(this.serverViews, this.serverViewsFailure);
    }),
    http.get(
      `${BASE}/apps/:cluster/:namespace/:name/repair-plan`,
      ({ request }) => {
        this.plansAsked.add(new URL(request.url).search);
        return this.#answer(this.repairPlan);
      },
    ),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/repairs`, () =>
      this.#answer(this.repairs, this.repairsFailure),
    ),
    http.post(
      `${BASE}/apps/:cluster/:namespace/:name/repairs`,
      async ({ request }) => {
        const approval = (await request.json()) as RepairApproval;
        this.approvals.push(approval);
        return this.#answer(this.approve?.(approval), this.approvalFailure);
      },
    ),
    http.get(
      `${BASE}/apps/:cluster/:namespace/:name/repairs/:id`,
      ({ params }) => this.#answer(this.#repair(params.id)),
    ),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/repairs/:id/backups`, () =>
      this.#answer(this.repairBackups),
    ),
    http.get(
      `${BASE}/apps/:cluster/:namespace/:name/repairs/:id/backups/:file`,
      ({ params }) => HttpResponse.text(String(params.file)),
    ),
    http.post(
      `${BASE}/apps/:cluster/:namespace/:name/repairs/:id/cancel`,
      ({ params }) => {
        const run = this.#repair(params.id);
        if (run) run.isCancelled = true;
        return this.#answer(run);
      },
    ),
    http.post(
      `${BASE}/apps/:cluster/:namespace/:name/forecast`,
      async ({ request }) => {
        const question = (await request.json()) as ForecastQuestion;
        return this.#answer(this.forecast?.(question), this.forecastFailure);
      },
    ),
    http.all(
      `${BASE}/apps/:cluster/:namespace/:name/recovery-check`,
      ({ request }) => this.#answer(this.recoveryCheck(request.method)),
    ),
    http.get(`${BASE}/apps/:cluster/:namespace/:name/drain-order`, () =>
      this.#answer(this.drainOrder),
    ),
    http.get(
      `${BASE}/apps/:cluster/:namespace/:name/logs`,
      ({ request: { url } }) => {
        const isPrevious = url.includes('previous=true');
        const logs = isPrevious ? this.previousLogs : this.logs;
        return this.#answer(logs, this.logsFailure);
      },
    ),
    ...['events', 'logs/events'].map(path =>
      http.get(
        `${BASE}/apps/:cluster/:namespace/:name/${path}`,
        ({ request }) => this.#stream(request),
      ),
    ),
  ];

  #repair(id: unknown): RepairRun | undefined {
    return this.repairs.repairs.find(run => run.id === id);
  }

  /**
   * Waits until the page has opened its one stream. Messages sent earlier are
   * lost.
   */
  streamOpened(): Promise<void> {
    return waitFor(() => {
      const { length } = this.streamsAsked;
      if (length !== 1) throw new Error(`${length} streams were asked for.`);
    });
  }

  /** Sends a message to all open log streams, or to all other streams. */
  send(message: Message, ofWhat: 'logs' | 'apps' = 'apps'): void {
    const text = `id: ${message.revision}\ndata: ${JSON.stringify(message)}\n\n`;
    for (const [stream, path] of this.#streams) {
      if (path.endsWith('/logs/events') !== (ofWhat === 'logs')) continue;
      stream.enqueue(new TextEncoder().encode(text));
    }
  }

  /** Ends every open stream. */
  hangUp(): void {
    for (const stream of this.#streams.keys()) stream.close();
    this.#streams.clear();
  }

  async #answer(body: object | undefined, failure = this.failure) {
    if (this.isSilent) await delay('infinite');
    if (failure) {
      const { status, ...error } = failure;
      return HttpResponse.json(
        { error, response: { statusCode: status } },
        { status },
      );
    }
    return HttpResponse.json(body);
  }

  #stream(request: Request) {
    const { pathname, search } = new URL(request.url);
    this.streamsAsked.push(`${pathname}${search}`);
    if (this.failure) return this.#answer(undefined);
    let controller: ReadableStreamDefaultController<Uint8Array>;
    const body = new ReadableStream<Uint8Array>({
      start: opened => {
        controller = opened;
        this.#streams.set(controller, pathname);
      },
      cancel: () => {
        this.#streams.delete(controller);
      },
    });
    return new HttpResponse(body, {
      headers: { 'Content-Type': 'text/event-stream' },
    });
  }
}
