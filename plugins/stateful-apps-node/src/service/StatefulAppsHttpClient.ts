import {
  AuthService,
  BackstageCredentials,
  coreServices,
  createServiceFactory,
  createServiceRef,
  DiscoveryService,
} from '@backstage/backend-plugin-api';
import { ResponseError } from '@backstage/errors';
import {
  AppListView,
  AppRef,
  AppView,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppRequest,
  CreateAppResult,
  CreateOptionsView,
  DeleteAppRequest,
  DeleteAppResult,
  DescribedEntitiesView,
  PreflightReport,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  SentAppView,
  wholeView,
} from '@stateful-apps/backstage-plugin-common';
import {
  BackupsService,
  ListAppsQuery,
  StatefulAppsService,
} from './StatefulAppsService';

interface CallOptions {
  credentials: BackstageCredentials;
  signal?: AbortSignal;
}

interface WriteOptions extends CallOptions {
  dryRun?: boolean;
}

/** Speaks HTTP to the backend plugin. @internal */
class StatefulAppsHttpClient implements StatefulAppsService {
  readonly #discovery: DiscoveryService;
  readonly #auth: AuthService;

  readonly backups: BackupsService = {
    list: (ref, options) => this.#get(`${pathOf(ref)}/backups`, options),
    create: (ref, options) => this.#post(`${pathOf(ref)}/backups`, {}, options),
    getRun: (ref, runId, options) =>
      this.#get(
        `${pathOf(ref)}/backups/runs/${encodeURIComponent(runId)}`,
        options,
      ),
    rehearse: (ref, backupId, options) =>
      this.#post(
        `${pathOf(ref)}/backups/${encodeURIComponent(backupId)}/rehearsals`,
        {},
        options,
      ),
  };

  private constructor(discovery: DiscoveryService, auth: AuthService) {
    this.#discovery = discovery;
    this.#auth = auth;
  }

  static create(options: {
    discovery: DiscoveryService;
    auth: AuthService;
  }): StatefulAppsService {
    return new StatefulAppsHttpClient(options.discovery, options.auth);
  }

  async listApps(
    query: ListAppsQuery,
    options: CallOptions,
  ): Promise<AppListView> {
    const parameters = new URLSearchParams();
    for (const [name, value] of Object.entries(query)) {
      for (const item of Array.isArray(value) ? value : [value]) {
        if (item !== undefined) parameters.append(name, String(item));
      }
    }
    return this.#get(`/apps?${parameters}`, options);
  }

  async getApp(ref: AppRef, options: CallOptions): Promise<AppView> {
    return wholeView(await this.#get<SentAppView>(pathOf(ref), options));
  }

  async listEntities(options: CallOptions): Promise<DescribedEntitiesView> {
    return this.#get('/entities', options);
  }

  async getCreateOptions(options: CallOptions): Promise<CreateOptionsView> {
    return this.#get('/create/options', options);
  }

  async preflight(
    request: CreateAppRequest,
    options: CallOptions,
  ): Promise<PreflightReport> {
    return this.#post('/create/preflight', request, options);
  }

  async createApp(
    request: CreateAppRequest,
    { dryRun = false, ...options }: WriteOptions,
  ): Promise<CreateAppResult> {
    return this.#post(`/create?dryRun=${dryRun}`, request, options);
  }

  async deleteApp(
    { ref, ...choices }: DeleteAppRequest,
    { dryRun = false, ...options }: WriteOptions,
  ): Promise<DeleteAppResult> {
    const path = `${pathOf(ref)}/deletion?dryRun=${dryRun}`;
    return this.#post(path, choices, options);
  }

  async getConsulMembers(
    ref: AppRef,
    options: CallOptions,
  ): Promise<ConsulMembersView> {
    return this.#get(`${pathOf(ref)}/consul-members`, options);
  }

  async getConsulVoters(
    ref: AppRef,
    options: CallOptions,
  ): Promise<ConsulVotersView> {
    return this.#get(`${pathOf(ref)}/consul-voters`, options);
  }

  async getRepairPlan(
    ref: AppRef,
    request: RepairRequest,
    options: CallOptions,
  ): Promise<RepairPlanView> {
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries(request)) {
      // Each of `keys` is its own parameter, because a key can contain commas.
      if (Array.isArray(value)) value.forEach(key => query.append('key', key));
      else if (value !== undefined) query.set(name, String(value));
    }
    return this.#get(`${pathOf(ref)}/repair-plan?${query}`, options);
  }

  async approveRepair(
    ref: AppRef,
    approval: RepairApproval,
    options: CallOptions,
  ): Promise<RepairRun> {
    return this.#post(`${pathOf(ref)}/repairs`, approval, options);
  }

  async getRepairs(ref: AppRef, options: CallOptions): Promise<RepairsView> {
    return this.#get(`${pathOf(ref)}/repairs`, options);
  }

  async getRepair(
    ref: AppRef,
    id: string,
    options: CallOptions,
  ): Promise<RepairRun> {
    return this.#get(repairPathOf(ref, id), options);
  }

  async cancelRepair(
    ref: AppRef,
    id: string,
    options: CallOptions,
  ): Promise<RepairRun> {
    return this.#post(`${repairPathOf(ref, id)}/cancel`, {}, options);
  }

  #get<T>(path: string, options: CallOptions): Promise<T> {
    return this.#send(path, { method: 'GET' }, options);
  }

  #post<T>(path: string, body: object, options: CallOptions): Promise<T> {
    const request = {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    };
    return this.#send(path, request, options);
  }

  async #send<T>(
    path: string,
    request: { method: string; headers?: object; body?: string },
    { credentials, signal }: CallOptions,
  ): Promise<T> {
    const baseUrl = await this.#discovery.getBaseUrl('stateful-apps');
    const { token } = await this.#auth.getPluginRequestToken({
      onBehalfOf: credentials,
      targetPluginId: 'stateful-apps',
    });
    const response = await fetch(`${baseUrl}${path}`, {
      ...request,
      headers: { ...request.headers, Authorization: `Bearer ${token}` },
      signal,
    });
    if (!response.ok) throw await ResponseError.fromResponse(response);
    return response.json() as Promise<T>;
  }
}

function pathOf(ref: AppRef): string {
  const segments = [ref.cluster, ref.namespace, ref.name];
  return `/apps/${segments.map(encodeURIComponent).join('/')}`;
}

function repairPathOf(ref: AppRef, id: string): string {
  return `${pathOf(ref)}/repairs/${encodeURIComponent(id)}`;
}

/** Reads stateful apps from another backend plugin. @public */
export const statefulAppsServiceRef = createServiceRef<StatefulAppsService>({
  id: 'stateful-apps.client',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => StatefulAppsHttpClient.create(deps),
    }),
});
