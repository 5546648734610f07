import { setTimeout as sleep } from 'node:timers/promises';
import { APPS, AppUnderTest } from '../AppUnderTest';
import { disturb } from '../cluster/disturb';
import { KubernetesObject } from '../cluster/Kubectl';
import { failuresOf, refOf, Run } from '../Run';
import { eventually, Final } from '../settle';
import { calledHealthy } from '../stages/calledHealthy';
import { RepairApiDriver } from './RepairApiDriver';
import { RepairBench } from './RepairBench';

const SECOND = 1000;
const REQUEST = { repair: 'quorum' } as const;

export const LONG_GRACE: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'a long grace period',
  namespace: 'long-grace',
};

export const KUBELET_RESTARTED: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'a kubelet that restarts in a partition',
  namespace: 'kubelet-restarted',
};

/** Two of three servers are lost, and one of them outlives its pod. */
class Loss {
  readonly #bench: RepairBench;
  readonly #old: KubernetesObject;
  readonly #deletedAt = performance.now();

  private constructor(bench: RepairBench, old: KubernetesObject) {
    this.#bench = bench;
    this.#old = old;
  }

  /**
   * Freezes two servers, so that they neither exit nor show as alive in gossip.
   * Deletes the pod on the last node with this grace period, then force-deletes
   * both pods.
   */
  static async cause(bench: RepairBench, graceSeconds: number): Promise<Loss> {
    const { run, namespace, app } = bench;
    const kubectl = (...words: string[]) =>
      run.kubectl.run(['--namespace', namespace, ...words]);
    await calledHealthy(run.api, refOf(run, app), 120 * SECOND);
    const pods = await run.kubectl.get(['--namespace', namespace, 'pods']);
    const [old, other, survivor] = pods.sort((a, b) =>
      b.spec.nodeName.localeCompare(a.spec.nodeName),
    );
    const { name } = old.metadata;
    const freeze = 'kill -STOP $(pidof consul)';
    // Both at once: a leader would remove a single failed server from Raft, and
    // a removed server needs no fencing.
    await Promise.all(
      [old, other].map(({ metadata }) =>
        run.kubectl.mustExec(namespace, metadata.name, ['sh', '-c', freeze]),
      ),
    );
    const grace = `--grace-period=${graceSeconds}`;
    await kubectl('delete', 'pod', name, grace, '--wait=false');
    // The kubelet and the backend must see this deletion before the next.
    await eventually(30 * SECOND, async () => {
      const selector = `involvedObject.uid=${old.metadata.uid},reason=Killing`;
      const found = await kubectl(
        ...['get', 'events', '--field-selector', selector, '--output=name'],
      );
      if (!found) throw new Error(`The kubelet is not stopping ${name} yet.`);
      const { identities } = await run.api.app(refOf(run, app));
      if (!identities.find(it => it.name === name)?.pod?.deletionAt) {
        throw new Error(`The backend does not show ${name} as terminating.`);
      }
    });
    await kubectl('delete', 'pod', name, '--force');
    // While the other pod exists, anti-affinity leaves the replacement only the
    // old server's node.
    await eventually(30 * SECOND, async () => {
      const node = '--output=jsonpath={.spec.nodeName}';
      if (!(await kubectl('get', 'pod', name, node))) {
        throw new Error(`The replacement of ${name} is not scheduled yet.`);
      }
    });
    await kubectl('delete', 'pod', other.metadata.name, '--force');
    const loss = new Loss(bench, old);
    const peers = await bench.consul(
      survivor.metadata.name,
      ...['operator', 'raft', 'list-peers', '-stale'],
    );
    if (!peers.includes(` ${old.status.podIP}:`)) {
      throw new Error(`${name} was removed from Raft before quorum was lost.`);
    }
    return loss;
  }

  get node(): string {
    return this.#old.spec.nodeName;
  }

  get seconds(): number {
    return Math.round((performance.now() - this.#deletedAt) / SECOND);
  }

  /** Reads the node's process table, because Kubernetes no longer knows the pod. */
  async oldServerRuns(): Promise<boolean> {
    const script = `for pid in $(pidof consul); do
      if grep -qs "$0" /proc/$pid/cgroup; then echo $pid; fi
    done`;
    const command = ['sh', '-c', script, this.#old.metadata.uid];
    return (await failuresOf(this.#bench.run).on(this.node, command)) !== '';
  }

  /** Waits until the replacement runs on the same node, beside the old server. */
  async replaced(): Promise<string> {
    const { run, namespace } = this.#bench;
    const { name, uid } = this.#old.metadata;
    await eventually(60 * SECOND, async () => {
      const [{ metadata, spec, status }] = await run.kubectl.get([
        ...['--namespace', namespace, `pod/${name}`],
      ]);
      if (metadata.uid === uid || status.phase !== 'Running') {
        throw new Error(`The replacement of ${name} is not running.`);
      }
      if (spec.nodeName !== this.node) {
        throw new Final(new Error(`${name} moved to ${spec.nodeName}.`));
      }
    });
    if (!(await this.oldServerRuns()))
      throw new Error('The old server exited.');
    return `after ${this.seconds} s`;
  }

  /** Whether the plan can be approved. Throws if it can while the old server runs. */
  async isApprovable(): Promise<boolean> {
    const { run, app } = this.#bench;
    const plan = await new RepairApiDriver(run, refOf(run, app)).plan(REQUEST);
    if (plan.refusedBy) return false;
    if (!(await this.oldServerRuns())) return true;
    const fence = plan.guards.find(it => it.guard === 'LostServersFenced');
    throw new Error(
      `The plan can be approved after ${this.seconds} s, but the old server still runs: ${fence?.sentence}`,
    );
  }

  async approvable(withinSeconds: number): Promise<string> {
    while (!(await this.isApprovable())) {
      if (this.seconds > withinSeconds) {
        throw new Error(`The plan is still refused after ${this.seconds} s.`);
      }
      await sleep(2 * SECOND);
    }
    return `it can be approved after ${this.seconds} s`;
  }
}

const BESIDE = 'the replacement runs beside the old server';
const NO_REPAIR = 'no repair until the old server has stopped';

/** The pod's grace period is longer than the whole wait for the template's. */
export async function longGracePeriod(run: Run): Promise<void> {
  failuresOf(run);
  const bench = await RepairBench.open(run, LONG_GRACE);
  try {
    const loss = await Loss.cause(bench, 130);
    await bench.check(BESIDE, () => loss.replaced());
    await bench.check(NO_REPAIR, () => loss.approvable(360));
  } finally {
    await bench.close();
  }
}

/** A restarted kubelet stops nothing until it has reached the API server. */
export async function kubeletRestarted(run: Run): Promise<void> {
  const graceSeconds = 40;
  const tool = failuresOf(run);
  const bench = await RepairBench.open(run, KUBELET_RESTARTED);
  try {
    const loss = await Loss.cause(bench, graceSeconds);
    await bench.check(BESIDE, () => loss.replaced());
    await disturb(
      async () => {
        await tool.node(['unplug'], loss.node);
        await tool.node(['stop'], loss.node);
        await tool.node(['start'], loss.node);
        await bench.check('the server outlives its grace period', async () => {
          while (loss.seconds < graceSeconds + 20) {
            await loss.isApprovable();
            await sleep(2 * SECOND);
          }
          if (!(await loss.oldServerRuns())) throw new Error('It exited.');
          return `it still runs after ${loss.seconds} s`;
        });
      },
      async () => {
        await tool.node(['plug'], loss.node);
        await tool.node(['start'], loss.node);
      },
    );
    await bench.check(NO_REPAIR, () => loss.approvable(360));
  } finally {
    await bench.close();
  }
}
