import { NotFoundError } from '@backstage/errors';
import {
  AdviceView,
  AppListView,
  AppRef,
  AppStreamMessage,
  AppView,
  CreateOptionsView,
  DrainOrderView,
  FleetStreamMessage,
  ForecastView,
  LogStreamMessage,
  LogsView,
  PreflightReport,
  RepairApproval,
  RepairBackupsView,
  RepairPlanView,
  RepairRun,
  RepairsView,
  ServerViewsView,
  stringifyAppRef,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { AppListQuery, StatefulAppsApi, StreamOptions } from '../src';
import { appList } from '../src/__testUtils__/appList';
import { recordedTimeline } from '../src/__testUtils__/recordedTimeline';
import { RecordedRepairs } from './RecordedRepairs';

const HEARTBEAT_MS = 5_000;

/** Serves recorded apps as if they were live. */
export class RecordedApi implements StatefulAppsApi {
  readonly #repairs = new RecordedRepairs();

  constructor(private readonly views: AppView[]) {}

  async listApps(query: AppListQuery): Promise<AppListView> {
    const { entityRef, state, kind, search = '' } = query;
    const matching = this.views.filter(
      view =>
        (!entityRef || view.entityRefs.includes(entityRef)) &&
        (!kind || view.kind === kind) &&
        stringifyAppRef(view.ref).includes(search),
    );
    const shown = matching.filter(
      view => !state || view.verdict.state === state,
    );
    const { counts } = appList(matching);
    return appList(shown, { counts });
  }

  async getApp(ref: AppRef): Promise<AppView> {
    const view = this.views.find(
      each => stringifyAppRef(each.ref) === stringifyAppRef(ref),
    );
    if (!view) throw new NotFoundError(`No app ${stringifyAppRef(ref)}`);
    return view;
  }

  async getTimeline(ref: AppRef): Promise<TimelineView> {
    const { asOf } = await this.getApp(ref);
    return {
      asOf,
      items: recordedTimeline(
        'consul-no-volume',
        'consul-quorum-lost-survivor-has-data',
      ),
    };
  }

  async getAdvice(ref: AppRef): Promise<AdviceView> {
    const { asOf } = await this.getApp(ref);
    return { items: [], notChecked: [], asOf };
  }

  async getRepairPlan(ref: AppRef): Promise<RepairPlanView> {
    const { asOf } = await this.getApp(ref);
    return { ...this.#repairs.plan(), id: 'recorded', asOf };
  }

  async approveRepair(ref: AppRef, approval: RepairApproval) {
    return this.#repairs.approve(ref, approval);
  }

  async getRepairs(): Promise<RepairsView> {
    return { repairs: this.#repairs.list() };
  }

  async getRepair(_ref: AppRef, id: string): Promise<RepairRun> {
    return this.#repairs.get(id);
  }

  async cancelRepair(_ref: AppRef, id: string): Promise<RepairRun> {
    return this.#repairs.cancel(id);
  }

  async getRepairBackups(): Promise<RepairBackupsView> {
    const file = { bytes: 3_400_000, sha256: '0'.repeat(64) };
    const names = ['consul-0-data.tar.gz', 'consul-0-stale.snap'];
    return { backups: names.map(name => ({ name, ...file })) };
  }

  async readRepairBackup(): Promise<Blob> {
    return new Blob(['a recording']);
  }

  async getServerViews(ref: AppRef): Promise<ServerViewsView> {
    const { asOf } = await this.getApp(ref);
    return {
      servers: [],
      members: [],
      otherClients: 0,
      differences: [],
      notTold: [],
      asOf,
    };
  }

  async getForecast(): Promise<ForecastView> {
    throw new NotFoundError('Forecasts are not available for recorded apps.');
  }

  async getDrainOrder(): Promise<DrainOrderView> {
    throw new NotFoundError('Forecasts are not available for recorded apps.');
  }

  async getLogs(ref: AppRef): Promise<LogsView> {
    const { identities } = await this.getApp(ref);
    const sources = identities.map(({ name }) => ({
      pod: name,
      container: ref.name,
      state: 'open' as const,
    }));
    return { revision: 1, sources, entries: [] };
  }

  async *streamLogs(
    ref: AppRef,
    options?: StreamOptions,
  ): AsyncGenerator<LogStreamMessage> {
    const { sources } = await this.getLogs(ref);
    for (let revision = 2; !options?.signal?.aborted; revision += 1) {
      const { pod, container } = sources[revision % sources.length];
      const time = new Date().toISOString().replace('Z', '000000Z');
      const text = `${time} [INFO]  agent.server.raft: line ${revision}`;
      const entries = [{ time, pod, container, text }];
      yield { type: 'entries', revision, entries };
      await new Promise(resolve => {
        setTimeout(resolve, 1_000);
      });
    }
  }

  async getCreateOptions(): Promise<CreateOptionsView> {
    return { clusters: [], message: 'Recorded apps have no cluster.' };
  }

  async preflight(): Promise<PreflightReport> {
    throw new NotFoundError('Recorded apps have no cluster.');
  }

  async *streamApp(
    ref: AppRef,
    options?: StreamOptions,
  ): AsyncGenerator<AppStreamMessage> {
    const { revision } = await this.getApp(ref);
    yield* heartbeats(revision, options?.signal);
  }

  async *streamFleet(
    options?: StreamOptions,
  ): AsyncGenerator<FleetStreamMessage> {
    yield* heartbeats(1, options?.signal);
  }
}

async function* heartbeats(revision: number, signal?: AbortSignal) {
  while (!signal?.aborted) {
    const asOf = new Date().toISOString();
    yield { type: 'heartbeat' as const, revision, asOf };
    await new Promise<void>(resolve => {
      setTimeout(resolve, HEARTBEAT_MS);
    });
  }
}
