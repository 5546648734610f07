import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { isDeepStrictEqual } from 'node:util';
import { Clock } from '../lib/clock';
import { ApiServerLatency } from './ApiServerLatency';
import { isRoutine } from './isRoutine';
import { ProbeDepth } from './ProbeDepth';
import { ProbeLimiter } from './ProbeLimiter';
import { isShort, Probe, ProbeTarget } from './probeTargets';
import { nextProbeTime, ServerProber } from './ServerProber';
import { PATIENCE_MS, ShortProbePlan } from './shortProbe';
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

/**
 * Apps start their schedules on this grid, so that their probes share gateway
 * requests. The turns of three or five servers stay on it.
 */
const GRID_MS = 1_000 / 3;

/** A timer can fire slightly before it is due. */
const TIMER_SLACK_MS = 10;

/** Repeated short probes that arrive within this time share one assessment. */
const SHORT_PROBE_DELAY_MS = 100;

/** The oldest probe that a plan uses: the interval with a viewer, plus a timeout. */
const FRESH_MS = 15_000;

/** What the apps of one cluster share. */
export interface ProberTools {
  clock: Clock;
  viewers: ViewerTracker;
  /** Runs a full probe. `waitedMs` of silence count toward its timeout. */
  ask: (
    target: ProbeTarget,
    signal: AbortSignal,
    previous: Probe | undefined,
    waitedMs: number,
  ) => Promise<Probe>;
  /** Runs a short probe, which has no result after a change. Default: full probes only. */
  askShort?: (
    target: ProbeTarget,
    signal: AbortSignal,
    plan: ShortProbePlan,
  ) => Promise<Probe | undefined>;
  /** The latency of the API server that carries the probes. */
  latency?: ApiServerLatency;
  /** Called when a server of this app has a new probe, with how long its assessment can wait. */
  onProbe: (ref: AppRef, delayMs: number) => void;
  onError: (error: Error) => void;
}

/**
 * Schedules the probes of one app's servers. The interval depends on the app,
 * never on the number of viewers.
 */
export class AppProber {
  readonly ref: AppRef;
  /** The latest probe of each server, by pod UID. */
  readonly probes = new Map<string, Probe>();
  /** Why probing is disabled, if it is. */
  off?: string;
  readonly #tools: ProberTools;
  readonly #limiter: ProbeLimiter;
  readonly #depth: ProbeDepth;
  /** When probing started. It offsets the schedule, so apps are not all probed at once. */
  readonly #since: number;
  readonly #servers = new Map<string, ServerProber>();
  #targets = new Map<string, ProbeTarget>();
  #isHealthy = false;
  #hurryUntil = 0;

  constructor(ref: AppRef, tools: ProberTools, limiter: ProbeLimiter) {
    this.ref = ref;
    this.#tools = tools;
    this.#limiter = limiter;
    this.#depth = new ProbeDepth(tools.clock, stringifyAppRef(ref));
    this.#since = Math.floor(tools.clock.elapsed() / GRID_MS) * GRID_MS;
  }

  setTargets(targets: ProbeTarget[]): void {
    const wanted = new Map(targets.map(it => [it.podUid, it]));
    for (const [podUid, server] of this.#servers) {
      // A changed endpoint is a different server, so the old probe does not apply.
      const known = this.#targets.get(podUid);
      if (isDeepStrictEqual(wanted.get(podUid), known)) continue;
      server.stop();
      this.#servers.delete(podUid);
      this.probes.delete(podUid);
    }
    this.#targets = wanted;
    for (const [podUid, target] of wanted) {
      if (this.#servers.has(podUid)) continue;
      const server = this.#server(target);
      this.#servers.set(podUid, server);
      server.plan();
    }
  }

  setHealthy(isHealthy: boolean): void {
    if (this.#isHealthy === isHealthy) return;
    this.#isHealthy = isHealthy;
    if (!isHealthy && !this.#isChanging()) void this.#probeNow(isShort);
    this.reschedule();
  }

  speedUp(hasPodChanged: boolean): void {
    if (hasPodChanged) this.#depth.invalidate();
    this.#hurryUntil = this.#tools.clock.elapsed() + FAST_PROBE_DURATION_MS;
    this.reschedule();
  }

  reschedule(): void {
    for (const server of this.#servers.values()) server.plan();
  }

  /** Replaces short and old probes, and keeps probing in full for some minutes. */
  probeInFull(): Promise<void> {
    const { clock, latency } = this.#tools;
    this.#depth.suspend();
    const maxAgeMs = FRESH_MS + (latency?.ms ? MAX_BACKOFF_MS : 0);
    const oldest = this.off ? 0 : clock.now() - maxAgeMs;
    return this.#probeNow(it => isShort(it) || Date.parse(it.at) < oldest);
  }

  async #probeNow(isOutdated: (probe: Probe) => boolean): Promise<void> {
    const outdated = [...this.probes.values()].filter(isOutdated);
    await Promise.all(
      outdated.map(it => this.#servers.get(it.podUid)?.probeNow()),
    );
  }

  #isChanging(): boolean {
    return this.#hurryUntil > this.#tools.clock.elapsed();
  }

  #server(target: ProbeTarget): ServerProber {
    const { clock, viewers, onProbe, onError } = this.#tools;
    return new ServerProber({
      clock,
      limiter: this.#limiter,
      isViewed: () => viewers.has(this.ref),
      ask: signal => this.#probe(target, signal),
      dueAfter: last => this.#dueAfter(target, last),
      onProbe: probe => {
        const delayMs = this.#assessmentDelayMs(probe);
        this.probes.set(target.podUid, probe);
        this.off = probingDisabledReason(this.probes.values());
        onProbe(this.ref, delayMs);
      },
      onSilence: () => this.#probeNext(target),
      onError,
    });
  }

  /** An assessment costs about as much as a short probe, so routine ones share that of the leader's turn. */
  #assessmentDelayMs(probe: Probe): number {
    if (this.#isChanging()) return isShort(probe) ? SHORT_PROBE_DELAY_MS : 0;
    const canWait =
      this.#isHealthy &&
      this.#tools.viewers.has(this.ref) &&
      isRoutine(probe, this.probes.get(probe.podUid));
    return canWait ? ACTIVE_PROBE_INTERVAL_MS : 0;
  }

  async #probe(target: ProbeTarget, signal: AbortSignal): Promise<Probe> {
    const { ask, askShort, latency, clock } = this.#tools;
    const plan = this.#depth.plan(target.podUid, {
      probes: this.probes,
      isHealthy: this.#isHealthy,
      isChanging: this.#isChanging(),
    });
    const start = clock.elapsed();
    let waitedMs = 0;
    // Behind a slow API server, no short probe would finish in time.
    if (plan && askShort && !latency?.ms) {
      const probe = await askShort(target, signal, plan);
      if (signal.aborted) return plan.previous;
      if (!probe && clock.elapsed() - start >= PATIENCE_MS - TIMER_SLACK_MS) {
        waitedMs = PATIENCE_MS;
      }
      if (!this.#depth.isSuspended) {
        if (probe) return probe;
        if (plan.leader) this.#depth.backOff();
        // A change may affect all servers. Slowness alone must not add load.
        if (plan.leader && !waitedMs) {
          void this.#probeNow(it => it.podUid !== target.podUid);
        }
      }
    }
    let previous = this.probes.get(target.podUid);
    // With fixed node IDs, a new cluster in the same pods can report the same state.
    if (previous?.kind === 'consul' && this.#depth.isInvalid(target.podUid))
      previous = { ...previous, clusterIdRequest: undefined };
    this.#depth.recordFull(target.podUid);
    return ask(target, signal, previous, waitedMs);
  }

  /**
   * When a server is silent, the next one can report why, for example a hung
   * leader.
   */
  #probeNext({ podUid }: ProbeTarget): void {
    const turns = [...this.#targets.keys()];
    const next = turns[(turns.indexOf(podUid) + 1) % turns.length];
    this.#servers.get(next)?.probeEarly();
  }

  /**
   * Staggers an app's probes. A change that affects all servers without a
   * Kubernetes event, such as losing the leader, is then seen at the next
   * server's turn.
   */
  #dueAfter({ podUid, provider }: ProbeTarget, last: number): number {
    const backoff =
      LATENCIES_PER_PROBE *
      Math.round((this.#tools.latency?.ms ?? 0) / 1000) *
      1000;
    const interval = Math.max(
      this.#intervalMs(),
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
      : [...this.#targets.keys()].indexOf(podUid) / this.#targets.size;
    return nextProbeTime(this.#since + turn * interval, interval, soonest);
  }

  #intervalMs(): number {
    if (this.off) return IDLE_PROBE_INTERVAL_MS;
    if (this.#isChanging()) return FAST_PROBE_INTERVAL_MS;
    return this.#tools.viewers.has(this.ref) || !this.#isHealthy
      ? ACTIVE_PROBE_INTERVAL_MS
      : IDLE_PROBE_INTERVAL_MS;
  }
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
