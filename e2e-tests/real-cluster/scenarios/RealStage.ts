import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  causeOf,
  ClusterStage,
  Deed,
  NodeVerb,
  StageAnswer,
  StageDrainOrder,
  StageForecast,
  StagePlan,
  StageResult,
  StageView,
} from '../../../packages/practice-cluster/src/scenarios';
import { KubeObject } from '../../../packages/practice-cluster/src/types';
import { Api } from '../backend/Api';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { ClusterTool } from '../cluster/ClusterTool';
import { assertMayDisturb } from '../cluster/disturb';
import { KubectlProxy } from '../cluster/KubectlProxy';
import { setRaftPort } from '../cluster/setRaftPort';
import { failuresOf, Run } from '../Run';
import { eventually } from '../settle';
import { claimsHaveClass } from '../stages/claimsHaveClass';
import { SharedNode } from './SharedNode';

const ANSWER_MS = 2_000;
const COMMAND_MS = 300_000;
const CLASS_MS = 30_000;
const SET = 'consul';

/** The API server's response to an eviction. */
interface Status {
  message?: string;
  details?: unknown;
}

/**
 * One app in a dedicated namespace on a real cluster, with the backend
 * attached.
 */
export class RealStage implements ClusterStage {
  /** The working directory of the operator who follows a plan. */
  private folder: string | undefined;
  /** Plans require a user's credentials. */
  private guest: Api | undefined;

  constructor(
    private readonly run: Run,
    private readonly proxy: KubectlProxy,
    readonly namespace: string,
    private readonly shared?: SharedNode,
  ) {}

  get node(): string | undefined {
    return this.shared?.name;
  }

  now(): number {
    return performance.now();
  }

  async pass(ms: number): Promise<void> {
    await sleep(ms);
  }

  async pods(): Promise<KubeObject[]> {
    const response = await this.proxy.fetch(
      `/api/v1/namespaces/${this.namespace}/pods`,
    );
    const { items } = (await response.json()) as { items: KubeObject[] };
    return items.filter(({ metadata }) =>
      metadata.ownerReferences?.some(
        ({ kind, name }) => kind === 'StatefulSet' && name === SET,
      ),
    );
  }

  async ask(
    pod: string,
    path: string,
    put?: string,
  ): Promise<StageAnswer | undefined> {
    const url = `/api/v1/namespaces/${this.namespace}/pods/${pod}:8500/proxy${path}`;
    try {
      const response = await this.proxy.fetch(url, {
        method: put === undefined ? 'GET' : 'PUT',
        body: put,
        signal: AbortSignal.timeout(ANSWER_MS),
      });
      const text = await response.text();
      return isOfProxy(response.status, text)
        ? undefined
        : { status: response.status, text };
    } catch {
      // A server that times out counts as silent, like one that is gone.
      return undefined;
    }
  }

  async view(): Promise<StageView | undefined> {
    return this.run.api.app(this.ref).catch(() => undefined);
  }

  async plan(request: string): Promise<StagePlan> {
    try {
      this.guest ??= await this.run.api.forGuest();
      const path = `${appPath(this.ref)}/repair-plan?${request}`;
      return (await this.guest.get(path)) as StagePlan;
    } catch (error) {
      // On a busy host a request can time out; the next poll gets the plan.
      return { refusedBy: (error as Error).message, steps: [] };
    }
  }

  async type(script: string): Promise<StageResult> {
    this.folder ??= await mkdtemp(join(tmpdir(), 'repair-'));
    const line = `cd '${this.folder}'\n${script}`;
    try {
      const output = await this.run.kubectl.script(line, COMMAND_MS);
      return { code: 0, output };
    } catch (error) {
      return { code: 1, output: (error as Error).message };
    }
  }

  /** Deletes the files that commands have saved. */
  async tidy(): Promise<void> {
    if (this.folder) await rm(this.folder, { recursive: true, force: true });
  }

  async begin(): Promise<void> {
    await this.shared?.together();
  }

  forecast(question: object): Promise<StageForecast> {
    return this.run.api.forecast(this.ref, question);
  }

  async drainOrder(): Promise<StageDrainOrder> {
    const path = `${appPath(this.ref)}/drain-order`;
    return (await this.run.api.get(path)) as StageDrainOrder;
  }

  async act(deed: Deed): Promise<string | undefined> {
    // A scenario keeps running for a while after its run was aborted.
    assertMayDisturb();
    switch (deed.kind) {
      case 'delete-pods':
        await this.kubectl(
          'delete',
          'pod',
          '--wait=false',
          '--ignore-not-found',
          ...graceOf(deed.graceSeconds),
          ...deed.pods,
        );
        break;
      case 'delete-claims':
        await this.kubectl(
          'delete',
          'persistentvolumeclaim',
          '--wait=false',
          ...deed.pods.map(pod => `data-${pod}`),
        );
        break;
      case 'kill-container':
        await this.run.kubectl.exec(this.namespace, deed.pod, ['kill', '1']);
        break;
      case 'signal-server':
        await this.run.kubectl.exec(this.namespace, deed.pod, [
          ...['sh', '-c', `kill -${deed.signal} $(pidof consul)`],
        ]);
        break;
      case 'node': {
        const { verb, node } = deed;
        const happen = () => happenTo(failuresOf(this.run), node, verb);
        await (this.shared?.together(happen) ?? happen());
        break;
      }
      case 'drain':
        // Evicts only this app's pods, not the others on the node.
        await this.run.kubectl.run(['cordon', deed.node]);
        return this.evict(deed.pods);
      case 'uncordon':
        await this.run.kubectl.run(['uncordon', deed.node]);
        break;
      case 'storage':
        await failuresOf(this.run).storage(deed.on ? 'on' : 'off');
        if (deed.on) await this.remindScheduler();
        break;
      default:
        await this.kubectl(
          'patch',
          'statefulset',
          SET,
          `--patch=${JSON.stringify(deed.patch)}`,
        );
    }
    return undefined;
  }

  /**
   * The scheduler may miss that a PVC got the default StorageClass, and then
   * leaves its pod Pending for minutes.
   */
  private async remindScheduler(): Promise<void> {
    await eventually(CLASS_MS, () => claimsHaveClass(this.run, this.namespace));
    await this.kubectl(
      'annotate',
      'pvc',
      '--all',
      '--overwrite',
      'touched=true',
    );
  }

  /**
   * Evicts like `kubectl drain`, so PodDisruptionBudgets apply. Returns the
   * cause of a refusal.
   */
  private async evict(pods: readonly string[]): Promise<string | undefined> {
    for (const name of pods) {
      const response = await this.proxy.fetch(
        `/api/v1/namespaces/${this.namespace}/pods/${name}/eviction`,
        {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body: JSON.stringify({
            apiVersion: 'policy/v1',
            kind: 'Eviction',
            metadata: { name },
          }),
        },
      );
      const status = (await response.json()) as Status;
      if (response.status === 429) return causeOf(status.details);
      if (!response.ok) throw new Error(`${name}: ${status.message}`);
    }
    return undefined;
  }

  private get ref(): AppRef {
    return { cluster: CLUSTER, namespace: this.namespace, name: SET };
  }

  private async kubectl(...args: string[]): Promise<void> {
    await this.run.kubectl.run(['--namespace', this.namespace, ...args]);
  }
}

function happenTo(
  tool: ClusterTool,
  node: string,
  verb: NodeVerb,
): Promise<void> {
  switch (verb) {
    case 'power-cut':
      return tool.node(['stop', '--hard'], node);
    case 'block-raft':
      return setRaftPort(tool, node, 'closed');
    case 'unblock-raft':
      return setRaftPort(tool, node, 'open');
    default:
      return tool.node([verb], node);
  }
}

function graceOf(seconds: number | undefined): string[] {
  if (seconds === undefined) return [];
  return [`--grace-period=${seconds}`, ...(seconds === 0 ? ['--force'] : [])];
}

/**
 * Whether an error comes from the API server, which could not reach the pod.
 */
function isOfProxy(status: number, text: string): boolean {
  return status >= 400 && text.startsWith('{"kind":"Status"');
}
