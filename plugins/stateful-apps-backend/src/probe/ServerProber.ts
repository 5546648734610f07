import { MemberProbe } from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../lib/clock';

/** The first turn that is no sooner than `soonest`, of those that come each `interval` from `first` on. */
export function nextProbeTime(
  first: number,
  interval: number,
  soonest: number,
): number {
  return first + Math.ceil((soonest - first) / interval) * interval;
}

/** A server that is well answers sooner. */
const SILENT_MS = 1_000;

/** Asks one server again and again, when `dueAfter` says so, and never twice at once. */
export class ServerProber {
  readonly #clock: Clock;
  readonly #ask: (signal: AbortSignal) => Promise<MemberProbe>;
  readonly #dueAfter: (last: number) => number;
  readonly #onProbe: (probe: MemberProbe) => void;
  readonly #onSilence: () => void;
  readonly #onError: (error: Error) => void;
  readonly #ending = new AbortController();
  #lastStart = -Infinity;
  /** When its last turn was due, where it had that one early. */
  #hadEarly?: number;
  #running = false;
  #cancel?: () => void;

  constructor(options: {
    clock: Clock;
    ask: (signal: AbortSignal) => Promise<MemberProbe>;
    /** When to ask next, by when it was asked last; `-Infinity` for never. Both as the clock's `elapsed` has it. */
    dueAfter: (last: number) => number;
    onProbe: (probe: MemberProbe) => void;
    /** It has not answered for a second, and may yet. */
    onSilence: () => void;
    /** A turn failed by a fault of ours: what servers do wrong is in the probe. */
    onError: (error: Error) => void;
  }) {
    this.#clock = options.clock;
    this.#ask = options.ask;
    this.#dueAfter = options.dueAfter;
    this.#onProbe = options.onProbe;
    this.#onSilence = options.onSilence;
    this.#onError = options.onError;
  }

  /** Works out anew when to ask next; called whenever the answer may have changed. */
  plan(): void {
    if (this.#running || this.#ending.signal.aborted) return;
    this.#cancel?.();
    const wait = Math.max(0, this.#due() - this.#clock.elapsed());
    this.#cancel = this.#clock.after(wait, () => this.#turn());
  }

  /** Has its next turn now, and none when that was due; unless the last one is nearer. */
  probeEarly(): void {
    if (this.#running || this.#ending.signal.aborted) return;
    const now = this.#clock.elapsed();
    const due = this.#due();
    if (now - this.#lastStart < due - now) return;
    this.#cancel?.();
    void this.#turn(due);
  }

  stop(): void {
    this.#ending.abort();
    this.#cancel?.();
  }

  #due(): number {
    const due = this.#dueAfter(this.#lastStart);
    return due === this.#hadEarly ? this.#dueAfter(due) : due;
  }

  async #turn(insteadOf?: number): Promise<void> {
    this.#hadEarly = insteadOf;
    this.#running = true;
    this.#lastStart = this.#clock.elapsed();
    this.#cancel = this.#clock.after(SILENT_MS, this.#onSilence);
    try {
      const probe = await this.#ask(this.#ending.signal);
      if (!this.#ending.signal.aborted) this.#onProbe(probe);
    } catch (error) {
      this.#onError(error as Error);
    } finally {
      this.#running = false;
      this.plan();
    }
  }
}
