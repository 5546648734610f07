import { evictPod } from '../controllers/evictPod';
import { createWorld } from '../createWorld';
import { Machines } from '../kubelets/Machines';
import { strategicMergePatch } from '../machinery/patch/strategicMergePatch';
import { PracticeWorld } from '../PracticeCluster';
import { ApiError, KubeObject } from '../types';
import { causeOf } from './causeOf';
import { DataPlace } from './Scenario';
import {
  ClusterStage,
  Deed,
  NodeVerb,
  StageAnswer,
  StagePlan,
  StageResult,
  StageView,
} from './Stage';
import { Terminal } from './terminal/Terminal';

const NAMESPACE = 'course';
const START = Date.parse('2026-11-22T09:00:00Z');
/** The clock step after which other users of the cluster's clock get to run. */
const TURN_MS = 25;
const ANSWER_MS = 1_000;
/** Time for an attached backend to read all objects and query all servers. */
const READ_MS = 5_000;
/** Ample time for Consul to elect a leader, join and stabilize. */
const REST_MS = 120_000;

/** The `Machines` method for each node operation. */
const METHODS = {
  stop: 'stop',
  'power-cut': 'cutPower',
  start: 'start',
  unplug: 'unplug',
  plug: 'plug',
  'block-raft': 'blockRaft',
  'unblock-raft': 'unblockRaft',
} as const satisfies Record<NodeVerb, keyof Machines>;

/**
 * The default world has no servers with an emptyDir, so this patch adds one.
 */
const EMPTY_DIR = {
  spec: {
    template: {
      spec: {
        volumes: [{ name: 'data', emptyDir: {} }],
        containers: [
          {
            name: 'consul',
            volumeMounts: [{ name: 'data', mountPath: '/consul/data' }],
          },
        ],
      },
    },
  },
};

/** The PDB that the app also gets on a real cluster. */
function budgetOf(set: string): Partial<KubeObject> {
  return {
    metadata: { name: set, namespace: NAMESPACE } as KubeObject['metadata'],
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: set } } },
  };
}

/**
 * A practice cluster whose clock only this stage advances. It has no backend,
 * so it reports no status.
 */
export class PracticeClusterStage implements ClusterStage {
  readonly world: PracticeWorld;
  readonly namespace = NAMESPACE;
  private terminal: Terminal | undefined;

  constructor(
    private readonly seed: number,
    private readonly data: DataPlace,
    /** Name of the StatefulSet: Consul, unless another app is named. */
    readonly set: string = data === 'claim' ? 'consul-persistent' : 'consul',
    { snapshots = false } = {},
  ) {
    this.world = createWorld({
      seed,
      storage: true,
      snapshots,
      now: START,
      settled: true,
    });
  }

  /**
   * Brings the app to a healthy state, with the requested kind of storage.
   *
   * @param extraArgs - Appended to the arguments of the app's first container.
   */
  async prepare(extraArgs: readonly string[] = []): Promise<this> {
    const { store } = this.world;
    store.create('poddisruptionbudgets', budgetOf(this.set));
    if (this.data === 'emptyDir') {
      await this.act({ kind: 'patch-set', patch: EMPTY_DIR });
    }
    if (extraArgs.length > 0) {
      store.update('statefulsets', NAMESPACE, this.set, draft => {
        draft.spec.template.spec.containers[0].args.push(...extraArgs);
      });
    }
    if (this.data === 'emptyDir' || extraArgs.length > 0) {
      const pods = (await this.pods()).map(({ metadata }) => metadata.name);
      await this.act({ kind: 'delete-pods', pods, graceSeconds: 0 });
      await this.pass(REST_MS);
    }
    // Leaders check their servers every ten seconds; the seed varies the offset
    // within that cycle.
    await this.pass(READ_MS + (this.seed % 10) * 1_000);
    return this;
  }

  now(): number {
    return this.world.clock.now();
  }

  async pass(ms: number): Promise<void> {
    const end = this.now() + ms;
    while (this.now() < end) {
      this.world.clock.advance(Math.min(TURN_MS, end - this.now()));
      // Lets all pending callbacks run before the next clock step.
      await new Promise(resolve => setImmediate(resolve));
    }
  }

  async pods(): Promise<KubeObject[]> {
    return this.world.store
      .list('pods', NAMESPACE)
      .filter(({ metadata }) =>
        metadata.ownerReferences?.some(({ name }) => name === this.set),
      );
  }

  async ask(
    pod: string,
    path: string,
    put?: string,
  ): Promise<StageAnswer | undefined> {
    let answer: StageAnswer | undefined;
    let isOver = false;
    this.world.runtime
      .proxy(NAMESPACE, pod, {
        method: put === undefined ? 'GET' : 'PUT',
        scheme: 'http',
        port: 8500,
        path,
        headers: {},
        body: Buffer.from(put ?? ''),
      })
      .then(({ status, body }) => {
        answer = { status, text: Buffer.from(body).toString() };
      })
      .catch(() => {})
      .finally(() => {
        isOver = true;
      });
    const end = this.now() + ANSWER_MS;
    while (!isOver && this.now() < end) await this.pass(TURN_MS);
    return answer;
  }

  async view(): Promise<StageView | undefined> {
    return undefined;
  }

  async plan(_request: string): Promise<StagePlan | undefined> {
    return undefined;
  }

  type(script: string): Promise<StageResult> {
    this.terminal ??= new Terminal(this.world);
    return this.terminal.run(script);
  }

  async act(deed: Deed): Promise<string | undefined> {
    const { store, machines, setStorage } = this.world;
    switch (deed.kind) {
      case 'delete-pods':
        for (const name of deed.pods) {
          if (!store.get('pods', NAMESPACE, name)) continue;
          const gracePeriodSeconds = deed.graceSeconds;
          store.delete('pods', NAMESPACE, name, { gracePeriodSeconds });
        }
        break;
      case 'delete-claims':
        for (const name of deed.pods) {
          store.delete('persistentvolumeclaims', NAMESPACE, `data-${name}`);
        }
        break;
      case 'kill-container':
        this.run(deed.pod, 'kill 1');
        break;
      case 'signal-server':
        this.run(deed.pod, `kill -${deed.signal} $(pidof consul)`);
        break;
      case 'node':
        machines?.[METHODS[deed.verb]](deed.node);
        break;
      case 'drain':
        store.update('nodes', undefined, deed.node, draft => {
          draft.spec.unschedulable = true;
        });
        return this.evict(deed.pods);
      case 'uncordon':
        store.update('nodes', undefined, deed.node, draft => {
          delete draft.spec.unschedulable;
        });
        break;
      case 'storage':
        setStorage?.(deed.on);
        break;
      default:
        store.update('statefulsets', NAMESPACE, this.set, draft => {
          const { spec } = strategicMergePatch(draft, deed.patch) as KubeObject;
          draft.spec = spec;
        });
    }
    return undefined;
  }

  private run(pod: string, script: string): void {
    this.world.runtime
      .exec(NAMESPACE, pod, { command: ['sh', '-c', script] })
      .catch(() => {});
  }

  private evict(pods: readonly string[]): string | undefined {
    try {
      for (const name of pods) evictPod(this.world.store, NAMESPACE, name);
      return undefined;
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 429) throw error;
      return causeOf(error.details);
    }
  }
}
