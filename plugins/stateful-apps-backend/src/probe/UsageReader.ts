import { toError } from '@backstage/errors';
import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  ClaimFacts,
  grantFix,
  VolumeUsageFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayCluster,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../lib/clock';
import { parseNodeStats } from './parseNodeStats';
import { parseVolumeStats } from './parseVolumeStats';
import { UsageSample, UsageSamples } from './UsageSamples';
import { ViewerTracker } from './ViewerTracker';

/** The kubelet refreshes its figures about this often. */
const INTERVAL_MS = 60_000;
/** The age from which an app's first viewer causes a new request. */
const VIEWER_INTERVAL_MS = 10_000;
/** Retry interval after an RBAC denial of `nodes/proxy`. */
const FORBIDDEN_INTERVAL_MS = 600_000;
/** Sources become due at different times, and a new app should not wait a minute. */
const TICK_MS = 5_000;
const CONCURRENT_NODES = 8;

/** The objects that say which volumes an app has. */
export type AppVolumes = Pick<AppInputs, 'pods' | 'claims'>;

interface PodVolume {
  /** `namespace/name` of its PVC, whose samples outlive the pod, or else `podUid/volume`. */
  key: string;
  podUid: string;
  volume: string;
  node?: string;
  claim?: ClaimFacts;
}

interface TrackedApp {
  ref: AppRef;
  volumes: PodVolume[];
  samples: Map<string, UsageSamples>;
}

/** Prometheus, or the kubelet of one node. */
interface Source {
  /** When the last request started. */
  askedAt: number;
  intervalMs: number;
  isRunning?: boolean;
  /** Absent if the last request succeeded. */
  problem?: string;
}

const NOT_READ = 'Volume usage has not been read yet.';

function newSource(): Source {
  return {
    askedAt: Number.MIN_SAFE_INTEGER,
    intervalMs: INTERVAL_MS,
    problem: NOT_READ,
  };
}

function volumesOf(ref: AppRef, { pods, claims }: AppVolumes): PodVolume[] {
  const byName = new Map(claims.map(claim => [claim.name, claim]));
  return pods.flatMap(({ uid, nodeName, volumes }) =>
    volumes.map(({ name, claimName }) => ({
      key: claimName ? `${ref.namespace}/${claimName}` : `${uid}/${name}`,
      podUid: uid,
      volume: name,
      node: nodeName,
      claim: byName.get(claimName ?? ''),
    })),
  );
}

/**
 * Samples the volume usage of one cluster's apps, viewed or not: each minute
 * one request to Prometheus or, without it, one per node.
 */
export class UsageReader {
  readonly #apps = new Map<string, TrackedApp>();
  readonly #prometheus?: Source;
  readonly #nodes = new Map<string, Source>();
  readonly #stop = new AbortController();
  readonly #unsubscribe: () => void;
  #ambiguous: ReadonlySet<string> = new Set();
  #runningNodes = 0;
  #cancel?: () => void;

  constructor(
    private readonly options: {
      gateway: Gateway;
      cluster: GatewayCluster;
      clock: Clock;
      viewers: ViewerTracker;
      /** Called when this app has new usage data. */
      onUsage: (ref: AppRef) => void;
    },
  ) {
    if (options.cluster.volumeStats) this.#prometheus = newSource();
    this.#unsubscribe = options.viewers.subscribe(ref => this.#onViewer(ref));
    this.#plan();
  }

  /** Sets the volumes to sample for an app. */
  track(ref: AppRef, objects: AppVolumes): void {
    if (!this.#prometheus && !this.options.cluster.nodeStats) return;
    const id = stringifyAppRef(ref);
    const volumes = volumesOf(ref, objects);
    const samples = this.#apps.get(id)?.samples ?? new Map();
    const keys = new Set([
      ...volumes.map(({ key }) => key),
      ...objects.claims.map(({ name }) => `${ref.namespace}/${name}`),
    ]);
    for (const key of samples.keys()) if (!keys.has(key)) samples.delete(key);
    this.#apps.set(id, { ref, volumes, samples });
  }

  forget(ref: AppRef): void {
    this.#apps.delete(stringifyAppRef(ref));
  }

  /** The newest sample of each volume, however old it is. */
  usageOf(ref: AppRef, objects: AppVolumes): VolumeUsageFacts[] {
    const samples = this.#apps.get(stringifyAppRef(ref))?.samples;
    if (!samples?.size) return [];
    return volumesOf(ref, objects).flatMap(({ key, podUid, volume, claim }) => {
      const sample = samples.get(key)?.latest(claim);
      return sample ? { ...sample, podUid, volume } : [];
    });
  }

  /** Why an app's volume usage is unknown, if a source has not reported it. */
  unknown(ref: AppRef): string | undefined {
    if (!this.#prometheus && !this.options.cluster.nodeStats) {
      return 'Volume usage requires usage.prometheus or usage.kubeletStats in statefulApps.clusters.';
    }
    const app = this.#apps.get(stringifyAppRef(ref));
    if (!app) return NOT_READ;
    if (this.#usesNodes()) {
      const problem = nodesOf(app)
        .map(node => (this.#nodes.get(node) ?? newSource()).problem)
        .find(Boolean);
      return problem && (this.#prometheus?.problem ?? problem);
    }
    const twin = app.volumes.find(({ key }) => this.#ambiguous.has(key));
    return twin
      ? `Prometheus has PVC ${twin.key} in several clusters. Select this cluster with usage.prometheus.labels.`
      : this.#prometheus?.problem;
  }

  /** Whether the first samples of an app are still to come. */
  isPending(ref: AppRef): boolean {
    return this.unknown(ref) === NOT_READ;
  }

  stop(): void {
    this.#stop.abort();
    this.#cancel?.();
    this.#unsubscribe();
  }

  /** With both sources enabled, the kubelets stand in while Prometheus fails. */
  #usesNodes(): boolean {
    if (!this.options.cluster.nodeStats) return false;
    if (!this.#prometheus) return true;
    const { problem } = this.#prometheus;
    return problem !== undefined && problem !== NOT_READ;
  }

  #plan(): void {
    this.#cancel = this.options.clock.after(TICK_MS, () => {
      const used = new Set([...this.#apps.values()].flatMap(nodesOf));
      for (const node of this.#nodes.keys()) {
        if (!used.has(node)) this.#nodes.delete(node);
      }
      for (const node of used) {
        if (!this.#nodes.has(node)) this.#nodes.set(node, newSource());
      }
      this.#readDue();
      this.#plan();
    });
  }

  #onViewer(ref: AppRef): void {
    const app = this.#apps.get(stringifyAppRef(ref));
    if (!app) return;
    const nodes = nodesOf(app).map(node => this.#nodes.get(node));
    for (const source of [this.#prometheus, ...nodes]) {
      if (source && !source.problem) source.intervalMs = VIEWER_INTERVAL_MS;
    }
    this.#readDue();
  }

  #readDue(): void {
    if (this.#stop.signal.aborted || this.#apps.size === 0) return;
    const isDue = ({ isRunning, askedAt, intervalMs }: Source) =>
      !isRunning && askedAt + intervalMs <= this.options.clock.now();
    if (this.#prometheus && isDue(this.#prometheus)) {
      void this.#readPrometheus(this.#prometheus);
    }
    if (!this.#usesNodes()) return;
    // Oldest first, so that slow nodes cannot starve the others.
    const due = [...this.#nodes]
      .filter(([, source]) => isDue(source))
      .sort(([, a], [, b]) => a.askedAt - b.askedAt)
      .slice(0, CONCURRENT_NODES - this.#runningNodes);
    for (const [node, source] of due) void this.#readNode(node, source);
  }

  async #readPrometheus(source: Source): Promise<void> {
    const { gateway, cluster, clock } = this.options;
    const stats = await this.#request(source, async signal =>
      parseVolumeStats(
        await gateway.volumeStats(cluster.name, { signal }),
        clock.now(),
      ),
    ).catch(error => {
      source.problem = `Cannot read volume usage: ${toError(error).message}`;
    });
    this.#ambiguous = stats?.ambiguous ?? new Set();
    if (stats?.samples.size === 0 && stats.ambiguous.size === 0) {
      source.problem =
        'Prometheus has no kubelet_volume_stats_* series for this cluster. Check that it scrapes the kubelets, and usage.prometheus.labels.';
    }
    for (const app of this.#apps.values()) {
      this.#record(app, ({ key }) => stats?.samples.get(key));
    }
  }

  async #readNode(name: string, source: Source): Promise<void> {
    this.#runningNodes += 1;
    const stats = await this.#request(source, async signal =>
      parseNodeStats(
        await this.options.gateway.nodeStats(this.options.cluster.name, name, {
          signal,
        }),
      ),
    ).catch(error => {
      const isDenied =
        error instanceof GatewayError && error.reason === 'forbidden';
      if (isDenied) source.intervalMs = FORBIDDEN_INTERVAL_MS;
      source.problem = isDenied
        ? `Permission denied: cannot get nodes/proxy to read volume usage. ${grantFix('probe-usage', {})}, which allows commands in every pod. Or replace usage.kubeletStats with usage.prometheus, which connect --prometheus sets.`
        : `Cannot read volume usage on node ${name}: ${toError(error).message}`;
    });
    this.#runningNodes -= 1;
    for (const app of this.#apps.values()) {
      if (!app.volumes.some(({ node }) => node === name)) continue;
      this.#record(app, ({ podUid, volume }) =>
        stats?.get(podUid)?.find(it => it.volume === volume),
      );
    }
    this.#readDue();
  }

  async #request<T>(
    source: Source,
    send: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    source.isRunning = true;
    source.askedAt = this.options.clock.now();
    source.intervalMs = INTERVAL_MS;
    try {
      const result = await send(this.#stop.signal);
      source.problem = undefined;
      return result;
    } finally {
      source.isRunning = false;
    }
  }

  #record(
    { ref, volumes, samples }: TrackedApp,
    sampleOf: (volume: PodVolume) => UsageSample | undefined,
  ): void {
    if (this.#stop.signal.aborted) return;
    for (const volume of volumes) {
      const sample = sampleOf(volume);
      if (!sample) continue;
      if (!samples.has(volume.key)) samples.set(volume.key, new UsageSamples());
      samples
        .get(volume.key)!
        .add(sample, volume.claim, this.options.clock.now());
    }
    this.options.onUsage(ref);
  }
}

function nodesOf(app: TrackedApp): string[] {
  return [...new Set(app.volumes.flatMap(({ node }) => node ?? []))];
}
