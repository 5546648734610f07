import { ApiServerSpeed } from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Clock, sleep } from '../lib/clock';
import { pingApiServer } from '../watch/ApiServerHealthCheck';

/** A shorter latency fits into the usual timeouts, and counts as none. */
const SLOW_MS = 750;
/** Watches take as long to reconnect, and count as broken after this time. */
const TOO_SLOW_MS = 5_000;
/** Well below `TOO_SLOW_MS`, so that a latency near it does not make statuses flap. */
const RECOVERED_MS = 3_000;

/** The least time between two measurements. */
const PAUSE_MS = 5_000;
const TIMEOUT_MS = 30_000;

/**
 * Measures one API server's latency with a request that involves no pod, which
 * tells a slow API server from a hung member. It sends nothing until a probe is
 * slow, and stops once the API server is fast again.
 */
export class ApiServerLatency {
  readonly #stop = new AbortController();
  /** The last two measurements. The longer one counts. */
  #samples = [0, 0];
  /** When the unanswered measurement began. */
  #pendingSince?: number;
  #isMeasuring = false;
  #speed?: ApiServerSpeed;

  constructor(
    private readonly options: {
      gateway: Pick<Gateway, 'list'>;
      cluster: string;
      clock: Clock;
      /** Called when `speed` changes. */
      onChange: () => void;
    },
  ) {}

  /** In milliseconds; 0 at normal speed. It grows while a measurement is unanswered. */
  get ms(): number {
    const now = this.options.clock.elapsed();
    const ms = Math.max(...this.#samples, now - (this.#pendingSince ?? now));
    return ms < SLOW_MS ? 0 : ms;
  }

  /** `undefined` at normal speed. */
  get speed(): ApiServerSpeed | undefined {
    return this.#speed;
  }

  /** Call when a request is slow or throttled. Starts measuring. */
  suspect(): void {
    if (!this.#isMeasuring) void this.#run();
  }

  stop(): void {
    this.#stop.abort();
  }

  async #run(): Promise<void> {
    const { clock } = this.options;
    const { signal } = this.#stop;
    this.#isMeasuring = true;
    do {
      this.#pendingSince = clock.elapsed();
      const cancel = clock.after(TOO_SLOW_MS, () => this.#setSpeed('too-slow'));
      await this.#untilAnswered();
      cancel();
      this.#samples = [clock.elapsed() - this.#pendingSince, this.#samples[0]];
      this.#pendingSince = undefined;
      if (this.#speed !== 'too-slow' || this.ms < RECOVERED_MS) {
        this.#setSpeed(this.ms > 0 ? 'slow' : undefined);
      }
      await sleep(clock, PAUSE_MS, signal);
    } while (this.#speed && !signal.aborted);
    this.#isMeasuring = false;
  }

  /** A 429 is no answer, so throttling counts as latency. Watches report other errors. */
  async #untilAnswered(): Promise<void> {
    const { gateway, cluster, clock } = this.options;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      try {
        await pingApiServer(gateway, cluster, clock, TIMEOUT_MS, signal);
        return;
      } catch (error) {
        const waitMs = retryDelayOf(error);
        if (waitMs === undefined) return;
        await sleep(clock, waitMs, signal);
      }
    }
  }

  #setSpeed(speed: ApiServerSpeed | undefined): void {
    if (speed === this.#speed || this.#stop.signal.aborted) return;
    this.#speed = speed;
    this.options.onChange();
  }
}

/** How long to wait after a 429; `undefined` for any other outcome. */
export function retryDelayOf(outcome: unknown): number | undefined {
  return outcome instanceof GatewayError && outcome.reason === 'throttled'
    ? Math.max(1_000, outcome.retryAfterMs ?? 0)
    : undefined;
}
