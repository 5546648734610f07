import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { notificationService } from '@backstage/plugin-notifications-node';
import { JsonObject } from '@backstage/types';
import {
  CreateAppRequest,
  CreateAppResult,
  GuardResult,
  RepairRequest,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  DataPlace,
  PracticeCluster,
  PracticeClusterStage,
  startPracticeCluster,
} from 'practice-cluster';
import { RepairGatewayClient } from '../gateway/RepairGatewayClient';
import { repairGatewayServiceRef } from '../gateway/serviceRefs';
import { clockServiceRef } from '../lib/clock';
import { approvalOf } from './approvalOf';
import { openFileDatabase } from './openFileDatabase';
import { OutputRecorder } from './OutputRecorder';
import { BACKUP_KEY, startChain } from './startChain';
import { StatusWatch } from './StatusWatch';
import { assertWritesDeclared } from './undeclaredWrites';

/** How far the cluster's clock advances between pauses for real I/O. */
const TURN_MS = 50;

/**
 * The interval of the leader's periodic checks. Outcomes depend on the phase of
 * this cycle.
 */
const ROUND_MS = 10_000;

/** A plan probes every server, and some are refused for minutes. */
const PLAN_POLL_MS = 2_000;

/**
 * The practice cluster over real HTTP and the backend with the real gateway, on
 * one clock.
 */
export class RepairDriver extends PracticeClusterStage {
  /** The statuses and alerts since the last approval. */
  statuses = new StatusWatch(this);
  #cluster!: PracticeCluster;
  #chain?: Awaited<ReturnType<typeof startChain>>;
  readonly #output = new OutputRecorder();
  /**
   * The points at which a backend was already killed. If unset, none is killed.
   */
  #deaths?: Set<string>;
  /** While set, the backend's database and repair gateway calls throw. */
  #isDead = false;
  #isSlow = () => false;
  #database!: Awaited<ReturnType<typeof openFileDatabase>>;

  #config?: Parameters<typeof startChain>[1];

  static async start(
    data: DataPlace,
    set?: string,
    options: {
      /** Changes the Consul container before the backend first sees it. */
      container?: object;
      /** The gateway's `consul` config. */
      consul?: JsonObject[];
      /** Creates the app through the API. */
      create?: CreateAppRequest;
      /** `statefulApps.access`. */
      access?: JsonObject;
      /** Enables backups, with these settings of `statefulApps.backups`. */
      backups?: JsonObject;
    } = {},
  ): Promise<RepairDriver> {
    const stage = new RepairDriver(1, data, set);
    const { consul, access, backups } = options;
    stage.#config = { consul, access, backups };
    if (options.container) {
      const containers = [{ name: 'consul', ...options.container }];
      const patch = { spec: { template: { spec: { containers } } } };
      await stage.act({ kind: 'patch-set', patch });
      const pods = await stage.names();
      await stage.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
      await stage.pass(12 * ROUND_MS);
    }
    // Preparation is fast before HTTP starts, because no request needs real
    // time.
    await stage.prepare();
    const { world } = stage;
    stage.#cluster = await startPracticeCluster({ world, manualClock: true });
    stage.#database = await openFileDatabase();
    const { client } = stage.#database.knex;
    const connect = client.acquireConnection.bind(client);
    client.acquireConnection = stage.#whileAlive(connect);
    await stage.#startBackend();
    if (options.create) {
      stage.world.store.delete('poddisruptionbudgets', 'course', stage.set);
      await stage.pass(ROUND_MS);
      const result = await stage.create(options.create);
      if (result.outcome !== 'done') throw new Error(JSON.stringify(result));
    }
    do await stage.pass(ROUND_MS);
    while (!(await stage.#isFoundHealthy()));
    return stage;
  }

  async #startBackend(): Promise<void> {
    const { clock } = this.world;
    const { knex } = this.#database;
    this.#chain = await startChain(this.#cluster, {
      ...this.#config,
      features: [
        mockServices.database.factory({ knex, migrations: { skip: false } }),
        ...this.#output.services(meta => this.#dieAt(meta)),
        createServiceFactory({
          service: notificationService,
          deps: {},
          factory: () => ({
            send: async sent => {
              this.#output.tell(sent);
              this.statuses.notify(sent);
            },
          }),
        }),
        createServiceFactory({
          service: repairGatewayServiceRef,
          deps: {
            auth: coreServices.auth,
            discovery: coreServices.discovery,
          },
          factory: deps => {
            const gateway = RepairGatewayClient.create(deps);
            return new Proxy(gateway, {
              get: (_, name) => {
                const member = Reflect.get(gateway, name, gateway);
                return typeof member === 'function'
                  ? this.#whileAlive(member.bind(gateway))
                  : member;
              },
            });
          },
        }),
        createServiceFactory({
          service: clockServiceRef,
          deps: {},
          factory: () => ({
            now: () => clock.now(),
            elapsed: () => clock.now(),
            after: (delayMs, task) => clock.after(delayMs, task),
          }),
        }),
      ],
    });
  }

  /**
   * Kills the backend between a step's intent and its action, and between the
   * action and its result.
   */
  #dieAt(audited: any): void {
    const { step, actionType } = audited?.meta ?? {};
    const moment = `${step} ${actionType} ${audited?.status}`;
    if (!step || !this.#deaths || this.#deaths.has(moment)) return;
    this.#deaths.add(moment);
    this.#isDead = true;
  }

  #whileAlive<P extends unknown[], R>(call: (...parameters: P) => R) {
    return (...parameters: P): R => {
      if (this.#isDead) throw new Error('The backend is dead.');
      return call(...parameters);
    };
  }

  /**
   * Kills the backend before and after each repair action, and starts a new
   * one.
   *
   * @returns the step, action type and audit status of each kill.
   */
  killAtEachBoundary(): ReadonlySet<string> {
    this.#deaths = new Set();
    return this.#deaths;
  }

  async restartBackend(): Promise<void> {
    this.statuses.hasFault = true;
    await this.during(this.#chain!.stop());
    this.#isDead = false;
    await this.#startBackend();
  }

  /** Patches the StatefulSet as a field manager. A body with a `kind` is applied server-side. */
  async write(manager: string, body: any): Promise<any> {
    const { url, tokens } = this.#cluster;

    const response = await fetch(
      `${url}/apis/apps/v1/namespaces/course/statefulsets/${this.set}?fieldManager=${manager}`,
      {
        method: 'PATCH',
        headers: {
          authorization: `Bearer ${tokens.admin}`,
          'content-type': body.kind
            ? 'application/apply-patch+yaml'
            : 'application/merge-patch+json',
        },
        body: JSON.stringify(body),
      },
    );
    const object = await response.json();
    if (!response.ok) throw new Error(object.message);
    await this.pass(ROUND_MS);
    return object;
  }

  async names(): Promise<string[]> {
    return (await this.pods()).map(({ metadata }) => metadata.name);
  }

  async pass(ms: number): Promise<void> {
    if (!this.#chain) {
      this.world.clock.advance(ms);
      return;
    }
    const end = this.now() + ms;
    while (this.now() < end) {
      const turnMs = this.#isSlow() ? TURN_MS / 10 : TURN_MS;
      this.world.clock.advance(Math.min(turnMs, end - this.now()));
      // Requests take real time.
      await new Promise(resolve => setTimeout(resolve, 2));
    }
  }

  /**
   * Slows the clock until these pods of dead hosts are gone. Their probes time
   * out in real time, which would otherwise outlast each dry run of a step.
   */
  slowDownUntilGone(pods: Array<{ metadata: { uid?: string } }>): void {
    const uids = pods.map(it => it.metadata.uid);
    const { store } = this.world;
    this.#isSlow = () =>
      store.list('pods', 'course').some(it => uids.includes(it.metadata.uid));
  }

  /** Steps the clock until `found` returns a value. */
  async until<T>(
    found: () => Promise<T | undefined>,
    limitMs = 300_000,
    pollMs = 500,
  ): Promise<T> {
    const end = this.now() + limitMs;
    for (;;) {
      const result = await this.during(found());
      if (result !== undefined) return result;
      if (this.now() > end) throw new Error('It has not come about in time.');
      await this.pass(pollMs);
    }
  }

  /** Steps the clock until `answer` settles. */
  async during<T>(answer: Promise<T>): Promise<T> {
    let isOver = false;
    const ended = answer.finally(() => {
      isOver = true;
    });
    while (!isOver) await this.pass(TURN_MS);
    return ended;
  }

  #urlOf(path: string): string {
    return `${this.#chain!.url}/apps/practice/course/${this.set}${path}`;
  }

  /**
   * Does not step the clock, so that all tests start at the same point of a
   * round.
   */
  async #isFoundHealthy(): Promise<boolean> {
    const { verdict } = await (await fetch(this.#urlOf(''))).json();
    return verdict?.state === 'healthy';
  }

  /** Requests a path below the app's URL. */
  async api(
    path: string,
    body?: object,
  ): Promise<{ status: number; body: any }> {
    const response = await this.during(
      fetch(this.#urlOf(path), {
        ...(body && {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body: JSON.stringify(body),
        }),
      }),
    );
    const text = await response.text();
    this.#output.keep(text);
    return { status: response.status, body: JSON.parse(text) };
  }

  async create(request: CreateAppRequest): Promise<CreateAppResult> {
    return (await this.api('/../../../../create', request)).body;
  }

  async #planOf(request: RepairRequest): Promise<any> {
    const query = new URLSearchParams(
      Object.entries(request).map(([key, value]) => [
        key,
        typeof value === 'object' ? JSON.stringify(value) : `${value}`,
      ]),
    );
    return (await this.api(`/repair-plan?${query}`)).body;
  }

  /**
   * Sets the annotation that confirms a host is permanently off, as the blocked
   * plan requests.
   */
  async confirmHostOff(request: RepairRequest): Promise<void> {
    const [, name, words] = await this.until(async () => {
      const { guards = [] } = await this.#planOf(request);
      const commands = guards.map((it: GuardResult) => it.command);
      return (
        / --overwrite (\S+)='(.* by )'"\$who"/.exec(commands.join('\n')) ??
        undefined
      );
    });
    this.world.store.update('statefulsets', 'course', this.set, draft => {
      const { annotations } = draft.metadata;
      draft.metadata.annotations = { ...annotations, [name]: `${words}anna` };
    });
  }

  /** Approves the plan as soon as its prechecks pass. */
  async repair(request: RepairRequest = { repair: 'quorum' }): Promise<string> {
    const { status, body } = await this.until(
      async () => {
        const plan = await this.#planOf(request);
        if (!plan.steps?.length) return undefined;
        const answer = await this.api(
          '/repairs',
          approvalOf(plan, {
            request,
            name: this.set,
            reason: 'It has to be.',
          }),
        );
        // Probes of dead hosts time out in real time. On a busy host, the
        // backend stops waiting for them, and asks the user to try again.
        const isEarly = /still being queried/.test(answer.body.error?.message);
        return isEarly ? undefined : answer;
      },
      undefined,
      PLAN_POLL_MS,
    );
    if (status !== 202) throw new Error(JSON.stringify(body));
    this.statuses = new StatusWatch(this);
    this.statuses.follow(this.#urlOf('/events'));
    return body.id;
  }

  /** Also checks what the status said during the run. */
  async ended(id: string): Promise<RepairRun> {
    const run = await this.until(async () => {
      if (this.#isDead) await this.restartBackend();
      this.statuses.follow(this.#urlOf('/events'));
      const { body } = await this.api(`/repairs/${id}`);
      // A backend that was just killed returns an error without a state.
      return (body.state ?? 'running') === 'running' ? undefined : body;
    }, 3_600_000);
    await this.statuses.finish(this.#urlOf('/events'), run);
    return run;
  }

  /**
   * The tokens, keys and further secrets that appear in the database, a log, an
   * event or an API response.
   */
  findSecrets(...more: string[]): Promise<string[]> {
    const secrets = [BACKUP_KEY, ...Object.values(this.#cluster.tokens)];
    return this.#output.findSecrets(this.#database.knex, [...secrets, ...more]);
  }

  async stop(): Promise<void> {
    await this.#chain?.stop();
    await this.#cluster.close();
    await this.#database.close();
    assertWritesDeclared();
  }
}
