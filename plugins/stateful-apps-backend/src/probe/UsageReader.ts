import {
  AppRef,
  stringifyAppRef,
  VolumeUsageFacts,
} from '@stateful-apps/backstage-plugin-common';
import {
  Gateway,
  GatewayCluster,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/clock';
import { parseNodeStats } from './parseNodeStats';
import { ViewerTracker } from './ViewerTracker';

const INTERVAL_MS = 60_000;
/**
 * Nodes become due at different times. With one tick a minute, a node would
 * often wait two minutes.
 */
const TICK_MS = 10_000;
/** Retry interval after an RBAC denial. */
const FORBIDDEN_INTERVAL_MS = 600_000;

interface NodeUsage {
  /** When the last request started. */
  askedAt: number;
  running: boolean;
  /** Whether the last request succeeded. */
  answered: boolean;
  volumes: Map<string, VolumeUsageFacts[]>;
  problem?: { message: string; forbidden: boolean };
}

/**
 * Reads volume usage from kubelets: one request per node and minute, and only
 * for apps that someone is viewing.
 */
export class UsageReader {
  readonly #gateway: Gateway;
  readonly #cluster: GatewayCluster;
  readonly #clock: Clock;
  readonly #viewers: ViewerTracker;
  readonly #onUsage: (ref: AppRef) => void;
  readonly #nodes = new Map<string, NodeUsage>();
  readonly #apps = new Map<string, { ref: AppRef; nodes: Set<string> }>();
  readonly #stop = new AbortController();
  readonly #unsubscribe: () => void;
  #cancel?: () => void;

  constructor(options: {
    gateway: Gateway;
    cluster: GatewayCluster;
    clock: Clock;
    viewers: ViewerTracker;
    /** Called when this app has new usage data. */
    onUsage: (ref: AppRef) => void;
  }) {
    this.#gateway = options.gateway;
    this.#cluster = options.cluster;
    this.#clock = options.clock;
    this.#viewers = options.viewers;
    this.#onUsage = options.onUsage;
    this.#unsubscribe = options.viewers.subscribe(ref => {
      if (this.#apps.has(stringifyAppRef(ref))) this.#turn();
    });
    this.#plan();
  }

  /** Sets the nodes that run the app's pods. */
  setNodes(ref: AppRef, nodes: Iterable<string>): void {
    this.#apps.set(stringifyAppRef(ref), { ref, nodes: new Set(nodes) });
  }

  forget(ref: AppRef): void {
    this.#apps.delete(stringifyAppRef(ref));
  }

  usageOf(podUids: ReadonlySet<string>): VolumeUsageFacts[] {
    const usage: VolumeUsageFacts[] = [];
    for (const { volumes } of this.#nodes.values()) {
      for (const podUid of podUids) usage.push(...(volumes.get(podUid) ?? []));
    }
    return usage;
  }

  /**
   * Why an app's volume usage is unknown, if one of its nodes has not reported
   * it.
   */
  unknown(ref: AppRef): string | undefined {
    if (!this.#cluster.nodeStats) {
      return 'Volume usage requires usage.kubeletStats and the RBAC permission to get nodes/proxy.';
    }
    for (const node of this.#apps.get(stringifyAppRef(ref))?.nodes ?? []) {
      const known = this.#nodes.get(node);
      if (!known?.answered) {
        return (
          known?.problem?.message ??
          'Volume usage is only read while someone is viewing the app.'
        );
      }
    }
    return undefined;
  }

  stop(): void {
    this.#stop.abort();
    this.#cancel?.();
    this.#unsubscribe();
  }

  #plan(): void {
    this.#cancel = this.#clock.after(TICK_MS, () => {
      this.#turn();
      this.#plan();
    });
  }

  #turn(): void {
    if (!this.#cluster.nodeStats) return;
    const used = new Set<string>();
    const wanted = new Set<string>();
    for (const { ref, nodes } of this.#apps.values()) {
      const watched = this.#viewers.has(ref);
      for (const node of nodes) {
        used.add(node);
        if (watched) wanted.add(node);
      }
    }
    for (const node of this.#nodes.keys()) {
      if (!used.has(node)) this.#nodes.delete(node);
    }
    for (const node of wanted) void this.#read(node);
  }

  /** Never rejects: a failure is stored as the node's `problem`. */
  async #read(name: string): Promise<void> {
    const now = this.#clock.now();
    const node: NodeUsage = this.#nodes.get(name) ?? {
      askedAt: -Infinity,
      running: false,
      answered: false,
      volumes: new Map(),
    };
    const interval = node.problem?.forbidden
      ? FORBIDDEN_INTERVAL_MS
      : INTERVAL_MS;
    if (node.running || node.askedAt + interval > now) return;
    this.#nodes.set(name, node);
    node.running = true;
    node.askedAt = now;
    try {
      const raw = await this.#gateway.nodeStats(this.#cluster.name, name, {
        signal: this.#stop.signal,
      });
      node.volumes = parseNodeStats(raw);
      node.answered = true;
      node.problem = undefined;
    } catch (error) {
      node.answered = false;
      node.problem = problemOf(name, error);
    } finally {
      node.running = false;
    }
    if (this.#stop.signal.aborted) return;
    for (const { ref, nodes } of this.#apps.values()) {
      if (nodes.has(name)) this.#onUsage(ref);
    }
  }
}

function problemOf(node: string, error: unknown): NodeUsage['problem'] {
  if (error instanceof GatewayError && error.reason === 'forbidden') {
    return {
      forbidden: true,
      message:
        "Permission denied: cannot get nodes/proxy to read volume usage. Grant it to the cluster's credential, or disable usage.kubeletStats for the cluster.",
    };
  }
  const why = error instanceof Error ? error.message : String(error);
  return {
    forbidden: false,
    message: `Cannot read volume usage on node ${node}: ${why}`,
  };
}
