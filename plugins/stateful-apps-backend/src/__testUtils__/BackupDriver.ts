import {
  BackendFeature,
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  NotificationSendOptions,
  notificationService,
} from '@backstage/plugin-notifications-node';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { JsonObject } from '@backstage/types';
import {
  AppView,
  BackupRun,
  BackupsView,
} from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  DataPlace,
  PracticeCluster,
  PracticeClusterStage,
  ProxyResponse,
  startPracticeCluster,
} from 'practice-cluster';
import { testKey } from '../consulBackups/repository/__testUtils__/keys';
import { clockServiceRef } from '../lib/clock';
import { approvalOf } from './approvalOf';
import { openFileDatabase } from './openFileDatabase';
import { startChain } from './startChain';
import { StatusWatch } from './StatusWatch';
import { assertWritesDeclared } from './undeclaredWrites';

const TURN_MS = 100;

interface Options {
  data?: DataPlace;
  /** The app under test. Default: Consul. */
  set?: string;
  /** Whether the cluster takes VolumeSnapshots. */
  snapshots?: boolean;
  /** Default: a SQLite file. */
  knex?: Knex;
  /** Added to `statefulApps.backups`. */
  backups?: JsonObject;
  /** The gateway's `consul` config. */
  consul?: JsonObject[];
  chain?: Parameters<typeof startChain>[1];
  entities?: Entity[];
  features?: BackendFeature[];
  /** Runs before the first backend starts. */
  prepare?: (stage: BackupDriver) => Promise<void> | void;
  /** Fills the database and the store before the first backend starts. */
  seed?: (stage: BackupDriver) => Promise<void>;
}

/** One backend replica. */
export interface BackendReplica {
  url: string;
  /** Cuts it off from the database and stops its timers, like a killed process. */
  kill(): void;
  stop(): Promise<void>;
}

/**
 * The practice cluster, the real gateway and any number of backend replicas
 * with backups and repairs enabled. All share one stepped clock, one database
 * and one local store.
 */
export class BackupDriver extends PracticeClusterStage {
  /** Decides each permission by name. */
  policy: (permission: string) => PolicyDecision = () => ({
    result: AuthorizeResult.ALLOW,
  });
  /** Changes Consul's answer to `GET /v1/snapshot`. */
  onSnapshot?: (
    answer: ProxyResponse,
  ) => ProxyResponse | Promise<ProxyResponse>;
  readonly notifications: NotificationSendOptions[] = [];
  /** Ended audit events, with `error` if they failed. */
  readonly audited: any[] = [];
  /** The statuses and alerts of the last `repair`, from the newest backend replica. */
  statuses = new StatusWatch(this);
  backends: BackendReplica[] = [];
  cluster!: PracticeCluster;
  /** The cluster that `api` addresses. */
  clusterName = 'practice';
  directory!: string;
  #database!: Awaited<ReturnType<typeof openFileDatabase>>;
  #options!: Options;

  static async start(options: Options = {}): Promise<BackupDriver> {
    const stage = new BackupDriver(
      1,
      options.data ?? 'container',
      options.set,
      options,
    );
    stage.#options = options;
    await stage.prepare();
    await options.prepare?.(stage);
    const { world } = stage;
    const proxy = world.runtime.proxy.bind(world.runtime);
    world.runtime.proxy = async (namespace, pod, request) => {
      const answer = await proxy(namespace, pod, request);
      const isSave =
        request.method === 'GET' && request.path.startsWith('/v1/snapshot');
      return isSave && stage.onSnapshot ? stage.onSnapshot(answer) : answer;
    };
    stage.cluster = await startPracticeCluster({ world, manualClock: true });
    stage.directory = await mkdtemp(join(tmpdir(), 'backups-'));
    stage.#database = await openFileDatabase();
    await options.seed?.(stage);
    await stage.addBackend();
    await stage.verdict('Healthy');
    return stage;
  }

  get knex(): Knex {
    return this.#options.knex ?? this.#database.knex;
  }

  /** Starts another replica. `api` calls the first one in `backends`. */
  async addBackend(): Promise<BackendReplica> {
    const { clock } = this.world;
    const { backups, consul, entities = [], features = [] } = this.#options;
    let isKilled = false;
    const knex = new Proxy(this.knex, {
      apply(target, self, parameters) {
        if (isKilled) throw new Error('The backend was killed.');
        return Reflect.apply(target, self, parameters);
      },
    });
    const chain = await startChain(this.cluster, {
      ...this.#options.chain,
      consul,
      backups: {
        keys: [testKey(1)],
        store: {
          type: 'local',
          directory: this.directory,
          copyLocation: 'storage',
        },
        // A schedule starts with a backup, and these tests count their own.
        schedule: 'off',
        ...backups,
      },
      catalog: catalogServiceMock.factory({ entities }),
      permissions: mockServices.permissions.mock({
        authorizeConditional: async asked =>
          asked.map(({ permission }) => this.policy(permission.name)),
      }).factory,
      features: [
        ...features,
        mockServices.database.factory({ knex, migrations: { skip: false } }),
        mockServices.rootLogger.factory({ level: 'none' }),
        createServiceFactory({
          service: coreServices.auditor,
          deps: {},
          factory: () => ({
            createEvent: async ({ eventId, severityLevel, meta }) => {
              const end = async (result: any = {}) => {
                const { error } = result;
                const about = {
                  ...meta,
                  ...result.meta,
                  error: error?.message,
                };
                this.audited.push({ eventId, severityLevel, ...about });
              };
              return { success: end, fail: end };
            },
          }),
        }),
        createServiceFactory({
          service: notificationService,
          deps: {},
          factory: () => ({
            send: async notification => {
              this.notifications.push(notification);
              this.statuses.notify(notification);
            },
          }),
        }),
        createServiceFactory({
          service: clockServiceRef,
          deps: {},
          factory: () => ({
            now: () => clock.now(),
            elapsed: () => clock.now(),
            after: (ms, task) => clock.after(ms, () => isKilled || task()),
          }),
        }),
      ],
    });
    const backend: BackendReplica = {
      url: chain.url,
      kill: () => {
        isKilled = true;
        this.backends = this.backends.filter(it => it !== backend);
      },
      stop: async () => {
        await this.during(chain.stop());
        this.backends = this.backends.filter(it => it !== backend);
      },
    };
    this.backends.push(backend);
    return backend;
  }

  /** Replaces the backends with one that has an empty database. */
  async loseDatabase(): Promise<void> {
    for (const backend of this.backends) await backend.stop();
    await this.#database.close();
    this.#database = await openFileDatabase();
    await this.addBackend();
  }

  /** Steps the clock. Larger turns are faster, and give requests less real time. */
  async pass(ms: number, turnMs = TURN_MS): Promise<void> {
    if (!this.cluster) {
      this.world.clock.advance(ms);
      return;
    }
    const end = this.now() + ms;
    while (this.now() < end) {
      this.world.clock.advance(Math.min(turnMs, end - this.now()));
      await new Promise(resolve => setTimeout(resolve, 2));
    }
  }

  /** Steps the clock until `answer` settles. */
  async during<T>(answer: Promise<T>): Promise<T> {
    let isOver = false;
    const ended = answer.finally(() => {
      isOver = true;
    });
    ended.catch(() => {});
    while (!isOver) await this.pass(10);
    return ended;
  }

  /** Steps the clock until `found` returns a truthy value. */
  async until<T>(
    found: () => T | Promise<T>,
    limitMs = 900_000,
  ): Promise<Exclude<NonNullable<T>, false>> {
    const end = this.now() + limitMs;
    while (this.now() < end) {
      const result = await found();
      if (result) return result as Exclude<NonNullable<T>, false>;
      await this.pass(1000);
    }
    throw new Error(`Timed out waiting for ${found}`);
  }

  /** The URL of a path below an app. */
  url(path: string, { app = this.set, backend = this.backends[0] } = {}) {
    return `${backend.url}/apps/${this.clusterName}/course/${app}${path}`;
  }

  /** Calls the API as a user: GET, or POST with `body`. Returns JSON, or else a Buffer. */
  async api(
    path: string,
    body?: object,
    options: { app?: string; backend?: BackendReplica; headers?: object } = {},
  ): Promise<{ status: number; body: any }> {
    const isFile = body instanceof Uint8Array;
    const call = async () => {
      const response = await fetch(this.url(path, options), {
        method: body ? 'POST' : 'GET',
        headers: {
          'Content-Type': `application/${isFile ? 'octet-stream' : 'json'}`,
          ...options.headers,
        },
        body: isFile ? (body as BodyInit) : body && JSON.stringify(body),
      });
      const isJson = response.headers.get('content-type')?.includes('json');
      return {
        status: response.status,
        body: isJson
          ? await response.json()
          : Buffer.from(await response.arrayBuffer()),
      };
    };
    return this.during(call());
  }

  /** Takes a backup, and returns its ended run. */
  async backUp(app?: string): Promise<BackupRun> {
    const { status, body } = await this.api('/backups?wait=true', {}, { app });
    if (status !== 202) throw new Error(JSON.stringify(body));
    return body;
  }

  async list(): Promise<BackupsView> {
    return this.until(async () => {
      const { status, body } = await this.api('/backups');
      if (status !== 200 && status !== 503) {
        throw new Error(JSON.stringify(body));
      }
      return status === 200 && body;
    });
  }

  /** Waits for a reason code. */
  verdict(reason: string): Promise<AppView> {
    return this.until(async () => {
      const { body } = await this.api('');
      return body.verdict?.reason === reason && body;
    });
  }

  async put(key: string, value: string): Promise<void> {
    await this.until(async () => {
      const answer = await this.ask(`${this.set}-0`, `/v1/kv/${key}`, value);
      return answer?.status === 200;
    });
  }

  annotate(name: string, value: string): void {
    this.world.store.update('statefulsets', 'course', this.set, draft => {
      const { annotations } = draft.metadata;
      draft.metadata.annotations = { ...annotations, [name]: value };
    });
  }

  /** Force-deletes the pods with these ordinals. */
  async killPods(...ordinals: number[]): Promise<void> {
    const pods = ordinals.map(ordinal => `${this.set}-${ordinal}`);
    await this.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
  }

  /** Approves a plan as soon as its prechecks pass, and returns the ended repair. */
  async repair(request: Record<string, string>): Promise<any> {
    const run = await this.until(async () => {
      const query = new URLSearchParams(request);
      const { body: plan } = await this.api(`/repair-plan?${query}`);
      if (!(plan.steps?.length > 0)) return undefined;
      const { status, body } = await this.api(
        '/repairs',
        approvalOf(plan, { request, name: this.set, reason: 'A test.' }),
      );
      return status === 202 && body;
    });
    const events = this.url('/events', { backend: this.backends.at(-1) });
    this.statuses = new StatusWatch(this);
    const ended = await this.until(async () => {
      this.statuses.follow(events);
      const { body } = await this.api(`/repairs/${run.id}`);
      return body.state !== 'running' && body;
    }, 3_600_000);
    await this.statuses.finish(events, ended);
    return ended;
  }

  async stop(): Promise<void> {
    for (const backend of this.backends) await backend.stop();
    await this.cluster.close();
    await this.#database.close();
    await rm(this.directory, { recursive: true, force: true });
    assertWritesDeclared();
  }
}
