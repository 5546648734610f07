import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  ApiServerSpeed,
  PodFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { THRESHOLDS } from '@stateful-apps/engine/status';
import { AppProber, ProberTools } from './AppProber';
import { ProbeLimiter } from './ProbeLimiter';
import { Probe, ProbeTarget } from './probeTargets';

/** Keeps the latest probe of every server of one cluster's apps. */
export class MemberProber {
  readonly #tools: ProberTools;
  readonly #limiter = new ProbeLimiter();
  readonly #apps = new Map<string, AppProber>();
  readonly #unsubscribe: () => void;

  constructor(tools: ProberTools) {
    this.#tools = tools;
    this.#unsubscribe = tools.viewers.subscribe(ref =>
      this.#app(ref)?.reschedule(),
    );
  }

  probes(ref: AppRef): ReadonlyMap<string, Probe> {
    return this.#app(ref)?.probes ?? new Map();
  }

  /** The time until the next of the app's probes is too old to count; `Infinity` if none counts. */
  nextExpiryMs(ref: AppRef): number {
    const now = this.#tools.clock.now();
    const left = [...this.probes(ref).values()].map(
      probe => lastQueriedMs(probe) + THRESHOLDS.probeAge + 1 - now,
    );
    return Math.min(...left.filter(ms => ms > 0));
  }

  /**
   * The UIDs of those pods that any server lists as a client agent. A client's
   * API usually listens on loopback, so it cannot be queried itself.
   */
  clientsAmong(pods: readonly PodFacts[]): string[] {
    const byAddress = new Map(pods.map(pod => [pod.podIP, pod]));
    const uids = new Set<string>();
    for (const { probes } of this.#apps.values()) {
      for (const probe of probes.values()) {
        if (probe.kind !== 'consul') continue;
        for (const { name, address, role, status } of probe.members ?? []) {
          const pod = byAddress.get(address);
          // Pods on the host's network share their IP, so the name must match too.
          if (pod?.name === name && role === 'client' && status === 'alive') {
            uids.add(pod.uid);
          }
        }
      }
    }
    return [...uids];
  }

  /** Why probing is disabled, if none of the app's servers can be probed. */
  probingOff(ref: AppRef): string | undefined {
    return this.#app(ref)?.off;
  }

  isViewed(ref: AppRef): boolean {
    return this.#tools.viewers.has(ref);
  }

  get apiServerSpeed(): ApiServerSpeed | undefined {
    return this.#tools.latency?.speed;
  }

  /** Reschedules all probes, because the API server's speed changed. */
  reschedule(): void {
    for (const app of this.#apps.values()) app.reschedule();
  }

  /** Sets the app's current servers. */
  setTargets(ref: AppRef, targets: ProbeTarget[]): void {
    if (targets.length > 0 && !this.#app(ref)) {
      const app = new AppProber(ref, this.#tools, this.#limiter);
      this.#apps.set(stringifyAppRef(ref), app);
    }
    this.#app(ref)?.setTargets(targets);
  }

  /** An unhealthy app is probed as often as an app that someone is viewing. */
  setHealthy(ref: AppRef, healthy: boolean): void {
    this.#app(ref)?.setHealthy(healthy);
  }

  /** Probes in full and then faster for a while, because a pod or node of the app changed. */
  speedUp(ref: AppRef): void {
    this.#app(ref)?.speedUp(true);
  }

  /** Probes faster for a while, because the app's status is about to change. */
  keepFast(ref: AppRef): void {
    this.#app(ref)?.speedUp(false);
  }

  /** Resolves once the app's probes are full and recent. */
  async probeInFull(ref: AppRef): Promise<void> {
    await this.#app(ref)?.probeInFull();
  }

  forget(ref: AppRef): void {
    this.setTargets(ref, []);
    this.#apps.delete(stringifyAppRef(ref));
  }

  stop(): void {
    this.#unsubscribe();
    this.#tools.latency?.stop();
    for (const { ref } of [...this.#apps.values()]) this.forget(ref);
  }

  #app(ref: AppRef): AppProber | undefined {
    return this.#apps.get(stringifyAppRef(ref));
  }
}

function lastQueriedMs(probe: Probe): number {
  const confirmed = probe.kind === 'consul' ? probe.confirmed : undefined;
  return Math.max(Date.parse(probe.at), Date.parse((confirmed ?? probe).at));
}
