import {
  AppRef,
  MemberProbe,
  PodFacts,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { isDeepStrictEqual } from 'node:util';
import { Clock } from '../lib/clock';
import { ProbeTarget } from './probeTargets';
import { nextProbeTime, ServerProber } from './ServerProber';
import { ViewerTracker } from './ViewerTracker';

const ACTIVE_PROBE_INTERVAL_MS = 10_000;
const IDLE_PROBE_INTERVAL_MS = 60_000;
/** After a pod or a node of the app changed, its servers are asked each second for a while: Consul needs up to 20 s to settle. */
const FAST_PROBE_INTERVAL_MS = 1_000;
const HURRY_FOR_MS = 20_000;

interface ProbedApp {
  ref: AppRef;
  /** When it was first asked: apps do not all ask at the same time. */
  since: number;
  targets: Map<string, ProbeTarget>;
  servers: Map<string, ServerProber>;
  probes: Map<string, MemberProbe>;
  healthy: boolean;
  hurryUntil: number;
  /** Why its servers are not asked, while they are not. */
  off?: string;
}

/**
 * Keeps the newest answer of every server of the apps of one cluster. How often
 * a server is asked depends on the app, never on how many look at it.
 */
export class MemberProber {
  readonly #clock: Clock;
  readonly #viewers: ViewerTracker;
  readonly #ask: (
    target: ProbeTarget,
    signal: AbortSignal,
  ) => Promise<MemberProbe>;
  readonly #onProbe: (ref: AppRef) => void;
  readonly #onError: (error: Error) => void;
  readonly #apps = new Map<string, ProbedApp>();
  readonly #unsubscribe: () => void;

  constructor(options: {
    clock: Clock;
    viewers: ViewerTracker;
    ask: (target: ProbeTarget, signal: AbortSignal) => Promise<MemberProbe>;
    /** A new answer of a server of this app is there. */
    onProbe: (ref: AppRef) => void;
    onError: (error: Error) => void;
  }) {
    this.#clock = options.clock;
    this.#viewers = options.viewers;
    this.#ask = options.ask;
    this.#onProbe = options.onProbe;
    this.#onError = options.onError;
    this.#unsubscribe = options.viewers.subscribe(ref => {
      const app = this.#apps.get(stringifyAppRef(ref));
      if (app) planAll(app);
    });
  }

  probes(ref: AppRef): ReadonlyMap<string, MemberProbe> {
    return this.#apps.get(stringifyAppRef(ref))?.probes ?? new Map();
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

  /** Why the servers of an app cannot be asked, where none of them can. */
  probingOff(ref: AppRef): string | undefined {
    return this.#apps.get(stringifyAppRef(ref))?.off;
  }

  /** Says which servers an app has now. */
  setTargets(ref: AppRef, targets: ProbeTarget[]): void {
    const key = stringifyAppRef(ref);
    let app = this.#apps.get(key);
    if (!app) {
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
      // Another endpoint is another server: what the last one said is not its word.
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

  /** Says how the app is: what is not healthy is asked as often as what is looked at. */
  setHealthy(ref: AppRef, healthy: boolean): void {
    const app = this.#apps.get(stringifyAppRef(ref));
    if (!app || app.healthy === healthy) return;
    app.healthy = healthy;
    planAll(app);
  }

  /** A pod or a node of the app changed. */
  speedUp(ref: AppRef): void {
    const app = this.#apps.get(stringifyAppRef(ref));
    if (!app) return;
    app.hurryUntil = this.#clock.elapsed() + HURRY_FOR_MS;
    planAll(app);
  }

  forget(ref: AppRef): void {
    this.setTargets(ref, []);
    this.#apps.delete(stringifyAppRef(ref));
  }

  stop(): void {
    this.#unsubscribe();
    for (const { ref } of [...this.#apps.values()]) this.forget(ref);
  }

  #server(app: ProbedApp, target: ProbeTarget): ServerProber {
    return new ServerProber({
      clock: this.#clock,
      ask: signal => this.#ask(target, signal),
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

  /** What a silent server does not tell, as that the leader hangs, the next one does. */
  #probeNext(app: ProbedApp, { podUid }: ProbeTarget): void {
    const turns = [...app.targets.keys()];
    const next = turns[(turns.indexOf(podUid) + 1) % turns.length];
    app.servers.get(next)?.probeEarly();
  }

  /**
   * The servers of an app take turns, so that what happens to all of them
   * without any event, as the loss of their leader, is told by whoever is next.
   */
  #dueAfter(app: ProbedApp, { podUid }: ProbeTarget, last: number): number {
    const interval = this.#intervalMs(app);
    const soonest = last + FAST_PROBE_INTERVAL_MS;
    if (interval <= FAST_PROBE_INTERVAL_MS || last === -Infinity)
      return soonest;
    const turn = [...app.targets.keys()].indexOf(podUid) / app.targets.size;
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

/** A right that is missing is missing for every server, and so is a credential: the first such error tells it. */
function probingDisabledReason(
  probes: Iterable<MemberProbe>,
): string | undefined {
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
