import {
  ApiServerSpeed,
  AppRef,
  PodFacts,
  stringifyAppRef,
  THRESHOLDS,
} from '@stateful-apps/backstage-plugin-common';
import { isDeepStrictEqual } from 'node:util';
import { Clock } from '../lib/clock';
import { ApiServerLatency } from './ApiServerLatency';
import { ProbeLimiter } from './ProbeLimiter';
import { Probe, ProbeTarget } from './probeTargets';
import { nextProbeTime, ServerProber } from './ServerProber';
import { ViewerTracker } from './ViewerTracker';

const ACTIVE_PROBE_INTERVAL_MS = 10_000;
const IDLE_PROBE_INTERVAL_MS = 60_000;
/**
 * After a pod or node changes, servers are probed every second for a while,
 * because Consul needs up to 20 s to settle.
 */
const FAST_PROBE_INTERVAL_MS = 1_000;
const FAST_PROBE_DURATION_MS = 20_000;

/**
 * A slow API server gets a probe only after this many times its latency, up to
 * a limit that keeps the probes from expiring.
 */
const LATENCIES_PER_PROBE = 5;
const MAX_BACKOFF_MS = 30_000;

/** A timer can fire slightly before it is due. */
const TIMER_SLACK_MS = 10;

type Ask = (
  target: ProbeTarget,
  signal: AbortSignal,
  previous: Probe | undefined,
) => Promise<Probe>;

interface ProbedApp {
  ref: AppRef;
  /**
   * When probing started. It offsets the schedule, so apps are not all probed
   * at once.
   */
  since: number;
  targets: Map<string, ProbeTarget>;
  servers: Map<string, ServerProber>;
  probes: Map<string, Probe>;
  healthy: boolean;
  hurryUntil: number;
  /** Why probing is disabled, if it is. */
  off?: string;
}

/**
 * Keeps the latest probe of every server of one cluster's apps. The interval
 * depends on the app, never on the number of viewers.
 */
export class MemberProber {
  readonly #clock: Clock;
  readonly #viewers: ViewerTracker;
  readonly #probe: Ask;
  readonly #latency?: ApiServerLatency;
  readonly #limiter = new ProbeLimiter();
  readonly #onProbe: (ref: AppRef) => void;
  readonly #onError: (error: Error) => void;
  readonly #apps = new Map<string, ProbedApp>();
  readonly #unsubscribe: () => void;

  constructor(options: {
    clock: Clock;
    viewers: ViewerTracker;
    ask: Ask;
    /** The latency of the API server that carries the probes. */
    latency?: ApiServerLatency;
    /** Called when a server of this app has a new probe. */
    onProbe: (ref: AppRef) => void;
    onError: (error: Error) => void;
  }) {
    this.#clock = options.clock;
    this.#viewers = options.viewers;
    this.#probe = options.ask;
    this.#latency = options.latency;
    this.#onProbe = options.onProbe;
    this.#onError = options.onError;
    this.#unsubscribe = options.viewers.subscribe(ref => {
      const app = this.#apps.get(stringifyAppRef(ref));
      if (app) planAll(app);
    });
  }

  probes(ref: AppRef): ReadonlyMap<string, Probe> {
    return this.#apps.get(stringifyAppRef(ref))?.probes ?? new Map();
  }

  /** The time until the next of the app's probes is too old to count; `Infinity` if none counts. */
  nextExpiryMs(ref: AppRef): number {
    const now = this.#clock.now();
    const left = [...this.probes(ref).values()].map(
      ({ at }) => Date.parse(at) + THRESHOLDS.probeAge + 1 - now,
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
    return this.#apps.get(stringifyAppRef(ref))?.off;
  }

  get apiServerSpeed(): ApiServerSpeed | undefined {
    return this.#latency?.speed;
  }

  /** Reschedules all probes, because the API server's speed changed. */
  reschedule(): void {
    for (const app of this.#apps.values()) planAll(app);
  }

  /** Sets the app's current servers. */
  setTargets(ref: AppRef, targets: ProbeTarget[]): void {
    const key = stringifyAppRef(ref);
    let app = this.#apps.get(key);
    if (!app) {
      if (targets.length === 0) return;
      app = {
        ref,
        since: this.#clock.elapsed(),
        targets: new Map(),
        servers: new Map(),
        probes: new Map(),
        healthy: false,
        hurryUntil: 0,
      };
      this.#apps.set(key, app);
    }
    const wanted = new Map(targets.map(it => [it.podUid, it]));
    for (const [podUid, server] of app.servers) {
      // A changed endpoint is a different server, so the old probe does not
      // apply.
      const known = app.targets.get(podUid);
      if (isDeepStrictEqual(wanted.get(podUid), known)) continue;
      server.stop();
      app.servers.delete(podUid);
      app.probes.delete(podUid);
    }
    app.targets = wanted;
    for (const [podUid, target] of wanted) {
      if (app.servers.has(podUid)) continue;
      const server = this.#server(app, target);
      app.servers.set(podUid, server);
      server.plan();
    }
  }

  /** An unhealthy app is probed as often as an app that someone is viewing. */
  setHealthy(ref: AppRef, healthy: boolean): void {
    const app = this.#apps.get(stringifyAppRef(ref));
    if (!app || app.healthy === healthy) return;
    app.healthy = healthy;
    planAll(app);
  }

  /** Probes faster for a while, because a pod or node of the app changed. */
  speedUp(ref: AppRef): void {
    const app = this.#apps.get(stringifyAppRef(ref));
    if (!app) return;
    app.hurryUntil = this.#clock.elapsed() + FAST_PROBE_DURATION_MS;
    planAll(app);
  }

  forget(ref: AppRef): void {
    this.setTargets(ref, []);
    this.#apps.delete(stringifyAppRef(ref));
  }

  stop(): void {
    this.#unsubscribe();
    this.#latency?.stop();
    for (const { ref } of [...this.#apps.values()]) this.forget(ref);
  }

  #server(app: ProbedApp, target: ProbeTarget): ServerProber {
    return new ServerProber({
      clock: this.#clock,
      limiter: this.#limiter,
      isViewed: () => this.#viewers.has(app.ref),
      ask: signal => this.#probe(target, signal, app.probes.get(target.podUid)),
      dueAfter: last => this.#dueAfter(app, target, last),
      onProbe: probe => {
        app.probes.set(target.podUid, probe);
        app.off = probingDisabledReason(app.probes.values());
        this.#onProbe(app.ref);
      },
      onSilence: () => this.#probeNext(app, target),
      onError: this.#onError,
    });
  }

  /**
   * When a server is silent, the next one can report why, for example a hung
   * leader.
   */
  #probeNext(app: ProbedApp, { podUid }: ProbeTarget): void {
    const turns = [...app.targets.keys()];
    const next = turns[(turns.indexOf(podUid) + 1) % turns.length];
    app.servers.get(next)?.probeEarly();
  }

  /**
   * Staggers an app's probes. A change that affects all servers without a
   * Kubernetes event, such as losing the leader, is then seen at the next
   * server's turn.
   */
  #dueAfter(
    app: ProbedApp,
    { podUid, provider }: ProbeTarget,
    last: number,
  ): number {
    const backoff =
      LATENCIES_PER_PROBE * Math.round((this.#latency?.ms ?? 0) / 1000) * 1000;
    const interval = Math.max(
      this.#intervalMs(app),
      Math.min(backoff, MAX_BACKOFF_MS),
    );
    const soonest = last + FAST_PROBE_INTERVAL_MS;
    if (last === -Infinity) return soonest;
    if (interval <= FAST_PROBE_INTERVAL_MS) {
      // All fast probes start on the full second, and so share a gateway request.
      return Math.floor((soonest + TIMER_SLACK_MS) / interval) * interval;
    }
    // A provider's members are probed together, because their indexes are compared.
    const turn = provider
      ? 0
      : [...app.targets.keys()].indexOf(podUid) / app.targets.size;
    return nextProbeTime(app.since + turn * interval, interval, soonest);
  }

  #intervalMs(app: ProbedApp): number {
    if (app.off) return IDLE_PROBE_INTERVAL_MS;
    if (app.hurryUntil > this.#clock.elapsed()) return FAST_PROBE_INTERVAL_MS;
    return this.#viewers.has(app.ref) || !app.healthy
      ? ACTIVE_PROBE_INTERVAL_MS
      : IDLE_PROBE_INTERVAL_MS;
  }
}

function planAll(app: ProbedApp): void {
  for (const server of app.servers.values()) server.plan();
}

/** The first RBAC or credential error, if every probe has one. */
function probingDisabledReason(probes: Iterable<Probe>): string | undefined {
  let why: string | undefined;
  for (const { errors } of probes) {
    const refused = errors.find(
      ({ kind }) => kind === 'forbidden' || kind === 'unauthorized',
    );
    if (!refused) return undefined;
    why ??= refused.message;
  }
  return why;
}
