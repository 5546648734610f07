import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { notificationService } from '@backstage/plugin-notifications-node';
import { Knex } from 'knex';
import { PracticeClusterStage, startPracticeCluster } from 'practice-cluster';
import { OutputRecorder } from '../../__testUtils__/OutputRecorder';
import { startChain } from '../../__testUtils__/startChain';
import { RepairGatewayClient } from '../../gateway/RepairGatewayClient';
import { repairGatewayServiceRef } from '../../gateway/serviceRefs';
import { clockServiceRef } from '../../lib/clock';

const TURN_MS = 50;

/** A key that is written before the loss, and must survive the repair. */
export const CANARY = { path: '/v1/kv/before', value: 'written before' };

/** Where the servers keep their data decides the repair strategy. */
const DATA = { rebuild: 'container', restart: 'emptyDir' } as const;

export type Strategy = keyof typeof DATA;

/**
 * A practice cluster and a whole backend on one clock. The recorder runs this
 * class on the released code, and the tests run it on the current code.
 */
export class ReleasedDriver extends PracticeClusterStage {
  /** The backend's own client of the gateway. */
  gateway;
  #cluster;
  #backend;
  #knex?: Knex;

  static async start(strategy: Strategy): Promise<ReleasedDriver> {
    const stage = await new ReleasedDriver(1, DATA[strategy]).prepare();
    const { world } = stage;
    stage.#cluster = await startPracticeCluster({ world, manualClock: true });
    return stage;
  }

  /** Replaces the backend with one on this database, or on an empty one. */
  async startBackend(knex?: Knex): Promise<void> {
    if (this.#backend) await this.during(this.#backend.stop());
    const { clock } = this.world;
    const database = knex && { knex, migrations: { skip: false } };
    this.#knex = knex;
    this.#backend = await startChain(this.#cluster, {
      features: [
        ...(database ? [mockServices.database.factory(database)] : []),
        ...new OutputRecorder().services(),
        createServiceFactory({
          service: repairGatewayServiceRef,
          deps: { auth: coreServices.auth, discovery: coreServices.discovery },
          factory: deps => {
            this.gateway = RepairGatewayClient.create(deps);
            return this.gateway;
          },
        }),
        createServiceFactory({
          service: notificationService,
          deps: {},
          factory: () => ({ send: async () => {} }),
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
   * Writes the canary, loses two of three servers, and waits until a repair is due.
   *
   * @returns the identifiers that a repair plan and the database refer to.
   */
  async loseQuorum() {
    const start = this.now();
    await this.ask('consul-0', CANARY.path, CANARY.value);
    await this.pass(start + 30_000 - this.now());
    const before = await this.#identifiers('before');
    const pods = ['consul-1', 'consul-2'];
    await this.pass(start + 40_000 - this.now());
    await this.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
    await this.pass(start + 150_000 - this.now());
    const after = await this.#identifiers('after');
    const set = this.world.store.get('statefulsets', 'course', this.set);
    const { raft } = (await this.#self('consul-0')).Stats;
    return {
      kubernetes: {
        setUid: set.metadata.uid,
        revision: set.status.updateRevision,
        ...before.kubernetes,
        ...after.kubernetes,
      },
      consul: { ...before.consul, ...after.consul },
      survivor: {
        lastTerm: Number(raft.last_log_term),
        lastIndex: Number(raft.last_log_index),
      },
    };
  }

  async #identifiers(when: string) {
    const kubernetes = {};
    const consul = {};
    for (const { metadata, status } of await this.pods()) {
      const pod = `${metadata.name} ${when}`;
      kubernetes[`${pod} UID`] = metadata.uid;
      kubernetes[`${pod} container`] = status.containerStatuses[0].containerID;
      consul[`${pod} address`] = `${status.podIP}:8300`;
      consul[`${pod} node ID`] = (
        await this.#self(metadata.name)
      ).Config.NodeID;
    }
    return { kubernetes, consul };
  }

  async #self(pod: string) {
    return JSON.parse((await this.ask(pod, '/v1/agent/self')).text);
  }

  async pass(ms: number): Promise<void> {
    if (!this.#backend) {
      await super.pass(ms);
      return;
    }
    const end = this.now() + ms;
    while (this.now() < end) {
      this.world.clock.advance(Math.min(TURN_MS, end - this.now()));
      // Time stands still during a query, so a slow PostgreSQL costs no lock.
      do await new Promise(resolve => setTimeout(resolve, 2));
      while (this.#knex?.client.pool.numUsed() > 0);
    }
  }

  /** Lets time pass until the promise settles. */
  async during<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
    };
    promise.then(settle, settle);
    while (!isSettled) await this.pass(TURN_MS);
    return promise;
  }

  /** Lets time pass until `find` returns something truthy. */
  async until<T>(find: () => Promise<T>, limitMs = 900_000): Promise<T> {
    const end = this.now() + limitMs;
    while (this.now() < end) {
      const found = await find();
      if (found) return found;
      await this.pass(500);
    }
    throw new Error(`Not true within ${limitMs} ms: ${find}`);
  }

  /** Calls the plugin's API below the path of the app; with a body, by POST. */
  fetch(path: string, body?: object): Promise<Response> {
    const url = `${this.#backend.url}/apps/practice/course/${this.set}${path}`;
    const headers = { 'Content-Type': 'application/json' };
    const post = { method: 'POST', headers, body: JSON.stringify(body) };
    return this.during(fetch(url, body && post));
  }

  async json(path: string, body?: object) {
    return (await this.fetch(path, body)).json();
  }

  /** Waits for the end of a repair. */
  ended(id: string) {
    return this.until(async () => {
      const run = await this.json(`/repairs/${id}`);
      return run.state && run.state !== 'running' && run;
    });
  }

  async stop(): Promise<void> {
    if (this.#backend) await this.during(this.#backend.stop());
    await this.#cluster.close();
  }
}
