import { Clock } from '../lib/clock';
import { Lane, ProbeLimiter, Ticket } from './ProbeLimiter';
import { Probe } from './probeTargets';

/**
 * The earliest time at or after `soonest` in the series `first + n * interval`.
 */
export function nextProbeTime(
  first: number,
  interval: number,
  soonest: number,
): number {
  return first + Math.ceil((soonest - first) / interval) * interval;
}

/** A healthy server responds within this time. */
const SILENT_MS = 1_000;

/** Probes one server on the schedule of `dueAfter`, never concurrently. */
export class ServerProber {
  readonly #probe: (signal: AbortSignal) => Promise<Probe>;
  readonly #stop = new AbortController();
  #lastStart = -Infinity;
  /** When the last probe was due, if it ran early. */
  #hadEarly?: number;
  /** Set while a probe waits for the limiter or runs. */
  #ticket?: Ticket;
  /** Whether the last probe, or the running one, took over a second. */
  #isSlow = false;
  #cancel?: () => void;
  /** Callers of `probeNow` whose probe has not started yet. */
  readonly #waiting: Array<() => void> = [];

  constructor(
    private readonly options: {
      clock: Clock;
      limiter: ProbeLimiter;
      isViewed: () => boolean;
      ask: (signal: AbortSignal) => Promise<Probe>;
      /**
       * The next probe time, given the last one (`-Infinity` if none). Both are
       * `Clock.elapsed` values.
       */
      dueAfter: (last: number) => number;
      onProbe: (probe: Probe) => void;
      /** Called when a probe has been pending for a second. */
      onSilence: () => void;
      /**
       * Called for bugs in this plugin. A server's failures are part of its
       * probe.
       */
      onError: (error: Error) => void;
    },
  ) {
    // A probe never ends synchronously, before its ticket is stored.
    this.#probe = async signal => options.ask(signal);
  }

  /**
   * Reschedules the next probe. Call it whenever `dueAfter` or `isViewed` may
   * have changed.
   */
  plan(): void {
    this.#ticket?.move(this.#lane());
    if (this.#ticket || this.#stop.signal.aborted) return;
    this.#cancel?.();
    if (this.#waiting.length > 0) {
      this.#turn();
      return;
    }
    const wait = Math.max(0, this.#due() - this.options.clock.elapsed());
    this.#cancel = this.options.clock.after(wait, () => this.#turn());
  }

  /**
   * Runs the next probe now instead of when it is due, unless the last probe is
   * closer in time.
   */
  probeEarly(): void {
    if (this.#ticket || this.#stop.signal.aborted) return;
    const now = this.options.clock.elapsed();
    const due = this.#due();
    if (now - this.#lastStart < due - now) return;
    this.#cancel?.();
    this.#turn(due);
  }

  /**
   * Runs an extra probe now, or right after the running one. Resolves when that
   * probe has ended.
   */
  probeNow(): Promise<void> {
    return new Promise(resolve => {
      this.#waiting.push(resolve);
      this.plan();
    });
  }

  stop(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
    this.#stop.abort();
    this.#cancel?.();
    this.#ticket?.release();
  }

  #due(): number {
    const due = this.options.dueAfter(this.#lastStart);
    return due === this.#hadEarly ? this.options.dueAfter(due) : due;
  }

  #lane(): Lane {
    const app = this.options.isViewed() ? 'viewed' : 'unviewed';
    return `${app} ${this.#isSlow ? 'slow' : 'responsive'}`;
  }

  #turn(insteadOf?: number): void {
    this.#hadEarly = insteadOf;
    this.#ticket = this.options.limiter.enter(this.#lane(), ticket => {
      void this.#run(ticket);
    });
  }

  async #run(ticket: Ticket): Promise<void> {
    this.#lastStart = this.options.clock.elapsed();
    const waiting = this.#waiting.splice(0);
    let isSilent = false;
    this.#cancel = this.options.clock.after(SILENT_MS, () => {
      isSilent = true;
      this.#isSlow = true;
      ticket.move(this.#lane());
      this.options.onSilence();
    });
    try {
      const probe = await this.#probe(this.#stop.signal);
      if (!this.#stop.signal.aborted) this.options.onProbe(probe);
    } catch (error) {
      this.options.onError(error as Error);
    } finally {
      this.#isSlow = isSilent;
      this.#ticket = undefined;
      ticket.release();
      for (const resolve of waiting) resolve();
      this.plan();
    }
  }
}
