import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Clock, sleep } from '../lib/clock';

/**
 * After how long a silence an API server is asked whether it is there. On a
 * cluster where nothing happens that is 4 requests a minute; with the 12
 * watches, which live 5 minutes at least, 4 + 12 / 5 = 6.4. Polling takes 90 a
 * minute for each viewer, so that 9 would be a hundredth of it for 10 viewers
 * and 10 a nine-hundredth for 100.
 */
const INTERVAL_MS = 15_000;

/** One that is there answers well within this time. */
const TIMEOUT_MS = 5_000;

/**
 * Asks one API server for next to nothing whenever nothing has come from it for
 * a while. An open watch on which nothing comes cannot be told from a dead one
 * for 90 s, and a server that hangs leaves all of them open; whether it answers
 * shows within seconds.
 */
export class ApiServerHealthCheck {
  readonly #gateway: Gateway;
  readonly #cluster: string;
  readonly #clock: Clock;
  /** By a clock that nobody sets. */
  #answeredAt: number;

  constructor(gateway: Gateway, cluster: string, clock: Clock) {
    this.#gateway = gateway;
    this.#cluster = cluster;
    this.#clock = clock;
    this.#answeredAt = clock.elapsed();
  }

  /** When something came on a watch, or the last question was asked that was answered; before that the beginning. Milliseconds since the epoch. */
  get answeredAt(): number {
    const age = this.#clock.elapsed() - this.#answeredAt;
    return this.#clock.now() - age;
  }

  /** A watch was opened, or an event or a bookmark came on one: as good as an answer. */
  recordResponse(): void {
    this.#answeredAt = this.#clock.elapsed();
  }

  /** Runs until the signal aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    let askedAt = -Infinity;
    while (!signal.aborted) {
      const due = Math.max(askedAt, this.#answeredAt) + INTERVAL_MS;
      const wait = due - this.#clock.elapsed();
      if (wait > 0) {
        await sleep(this.#clock, wait, signal);
        continue;
      }
      askedAt = this.#clock.elapsed();
      if (await this.#isAnswered(signal)) {
        this.#answeredAt = Math.max(this.#answeredAt, askedAt);
      }
    }
  }

  async #isAnswered(signal: AbortSignal): Promise<boolean> {
    const limit = new AbortController();
    const end = () => limit.abort();
    signal.addEventListener('abort', end);
    const cancel = this.#clock.after(TIMEOUT_MS, end);
    try {
      await this.#gateway.list(this.#cluster, 'statefulsets', {
        limit: 1,
        signal: limit.signal,
      });
      return !limit.signal.aborted;
    } catch (error) {
      // Where sets may be listed in some namespaces only, a refusal is an answer.
      // Why there is none otherwise, the watches tell.
      return error instanceof GatewayError && error.reason === 'forbidden';
    } finally {
      cancel();
      signal.removeEventListener('abort', end);
    }
  }
}
