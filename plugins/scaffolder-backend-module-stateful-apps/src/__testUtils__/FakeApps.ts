import { NotFoundError } from '@backstage/errors';
import {
  AppRef,
  AppView,
  buildApp,
  ConsulMembersView,
  ConsulVotersView,
  CreateAppRequest,
  CreateAppResult,
  DeleteAppRequest,
  DeleteAppResult,
  ObjectChange,
  PreflightReport,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
  RepairRun,
  RepairsView,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { FakeBackups } from './FakeBackups';
import { FakeRepairs } from './FakeRepairs';

const ALLOWED: PreflightReport = {
  allowed: true,
  findings: [
    { check: 'cluster', level: 'pass', sentence: 'The cluster answers.' },
  ],
};

type CallOptions = Parameters<StatefulAppsService['getRepairs']>[1];

/** An in-memory stand-in for the backend. */
export class FakeApps implements Pick<
  StatefulAppsService,
  | 'createApp'
  | 'deleteApp'
  | 'getApp'
  | 'getConsulMembers'
  | 'getConsulVoters'
  | 'getRepairPlan'
  | 'approveRepair'
  | 'getRepairs'
  | 'getRepair'
  | 'cancelRepair'
> {
  /** Every call, with the user it was made for. */
  readonly calls: Array<{ name: string; user: unknown; dryRun?: boolean }> = [];
  /**
   * Results of `getApp`, in order. The last one repeats, and an error is
   * thrown.
   */
  views: Array<AppView | Error> = [];
  members?: ConsulMembersView;
  /** Results of `getConsulVoters`, used like `views`. */
  voters: Array<string[] | Error> = [];
  /** Overrides fields in the result of `createApp`. */
  createAnswer: Partial<CreateAppResult> = {};
  deleteAnswer: Partial<DeleteAppResult> = {};
  readonly backups = new FakeBackups();
  readonly restoreTests = this.backups;
  readonly repairs = new FakeRepairs();
  readonly #exists = new Set<string>();

  async createApp(
    request: CreateAppRequest,
    options: Parameters<StatefulAppsService['createApp']>[1],
  ): Promise<CreateAppResult> {
    const { dryRun = false, signal } = options;
    this.#note('createApp', options);
    signal?.throwIfAborted();
    const changes = buildApp(request).objects.map<ObjectChange>(
      ({ apiVersion, kind, metadata: { namespace, name } }) => {
        const key = `${stringifyAppRef(request.ref)} ${kind} ${name}`;
        const change = this.#exists.has(key) ? 'unchanged' : 'created';
        if (!dryRun) this.#exists.add(key);
        const diff = change === 'created' ? [`+kind: ${kind}`] : [];
        const object = { apiVersion, kind, namespace, name };
        return { object, change, diff };
      },
    );
    return {
      dryRun,
      outcome: 'done',
      preflight: ALLOWED,
      changes,
      notes: [],
      ...this.createAnswer,
    };
  }

  async deleteApp(
    { ref, deleteSecrets }: DeleteAppRequest,
    options: Parameters<StatefulAppsService['deleteApp']>[1],
  ): Promise<DeleteAppResult> {
    this.#note('deleteApp', options);
    const { namespace, name } = ref;
    return {
      dryRun: options.dryRun ?? false,
      outcome: 'done',
      changes: [
        {
          object: {
            apiVersion: 'apps/v1',
            kind: 'StatefulSet',
            namespace,
            name,
          },
          change: 'deleted',
          diff: [],
        },
        {
          object: {
            apiVersion: 'v1',
            kind: 'Secret',
            namespace,
            name: `${name}-gossip`,
          },
          change: deleteSecrets ? 'deleted' : 'kept',
          diff: [],
        },
      ],
      ...this.deleteAnswer,
    };
  }

  async getApp(
    ref: AppRef,
    options: Parameters<StatefulAppsService['getApp']>[1],
  ): Promise<AppView> {
    this.#note('getApp', options);
    const view = nextOf(this.views);
    if (view instanceof Error) throw view;
    if (!view) throw new NotFoundError(`There is no ${stringifyAppRef(ref)}.`);
    return view;
  }

  async getConsulMembers(
    _ref: AppRef,
    options: Parameters<StatefulAppsService['getConsulMembers']>[1],
  ): Promise<ConsulMembersView> {
    this.#note('getConsulMembers', options);
    if (!this.members) throw new Error('No pod of it is ready.');
    return this.members;
  }

  async getConsulVoters(
    _ref: AppRef,
    options: Parameters<StatefulAppsService['getConsulVoters']>[1],
  ): Promise<ConsulVotersView> {
    this.#note('getConsulVoters', options);
    const voters = nextOf(this.voters) ?? new Error('No pod is ready.');
    if (voters instanceof Error) throw voters;
    return { voters, pod: 'consul-0' };
  }

  async getRepairPlan(
    _ref: AppRef,
    request: RepairRequest,
    options: CallOptions,
  ): Promise<RepairPlanView> {
    this.#note('getRepairPlan', options);
    return this.repairs.plan(request);
  }

  async approveRepair(
    _ref: AppRef,
    approval: RepairApproval,
    options: CallOptions,
  ): Promise<RepairRun> {
    this.#note('approveRepair', options);
    return this.repairs.approve(approval);
  }

  async getRepairs(_ref: AppRef, options: CallOptions): Promise<RepairsView> {
    this.#note('getRepairs', options);
    return this.repairs.list();
  }

  async getRepair(
    _ref: AppRef,
    id: string,
    options: CallOptions,
  ): Promise<RepairRun> {
    this.#note('getRepair', options);
    return this.repairs.look(id);
  }

  async cancelRepair(
    _ref: AppRef,
    id: string,
    options: CallOptions,
  ): Promise<RepairRun> {
    this.#note('cancelRepair', options);
    return this.repairs.cancel(id);
  }

  #note(
    name: string,
    {
      credentials,
      dryRun,
    }: { credentials: { principal: unknown }; dryRun?: boolean },
  ): void {
    this.calls.push({ name, user: credentials.principal, dryRun });
  }
}

/** Takes the next result. The last one repeats. */
function nextOf<T>(answers: T[]): T | undefined {
  return answers.length > 1 ? answers.shift() : answers[0];
}
