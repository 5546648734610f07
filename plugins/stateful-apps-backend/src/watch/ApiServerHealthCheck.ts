import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Clock, sleep } from '../lib/clock';

/**
 * How long an API server can be silent before it is checked. An idle cluster
 * gets 4 checks a minute. With 12 watches that last at least 5 minutes, that is
 * 4 + 12 / 5 = 6.4 requests a minute. Polling takes 90 per viewer, so staying
 * below 9 keeps the load under 1% of polling for 10 viewers.
 */
const INTERVAL_MS = 15_000;

/** A working API server responds well within this time. */
const TIMEOUT_MS = 5_000;

/** It has no StatefulSets, so the response is small and the server scans nothing. */
const EMPTY_NAMESPACE = 'kube-node-lease';

/**
 * Sends a minimal request to an API server that has been silent for a while. A
 * hung server leaves its watches open, and a quiet watch looks like a dead one
 * for 90 s. This check detects the hang within seconds.
 */
export class ApiServerHealthCheck {
  readonly #gateway: Gateway;
  readonly #cluster: string;
  readonly #clock: Clock;
  /** Monotonic time. */
  #answeredAt: number;

  constructor(gateway: Gateway, cluster: string, clock: Clock) {
    this.#gateway = gateway;
    this.#cluster = cluster;
    this.#clock = clock;
    this.#answeredAt = clock.elapsed();
  }

  /**
   * The time of the last watch activity or of the start of the last successful
   * check, in Unix milliseconds. Initially the time of construction.
   */
  get answeredAt(): number {
    const age = this.#clock.elapsed() - this.#answeredAt;
    return this.#clock.now() - age;
  }

  /**
   * Call when a watch opens or delivers an event or bookmark. That replaces a
   * check.
   */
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
    try {
      await pingApiServer(
        this.#gateway,
        this.#cluster,
        this.#clock,
        TIMEOUT_MS,
        signal,
      );
      return true;
    } catch (error) {
      // The watches report the error.
      const waitMs = error instanceof GatewayError && error.retryAfterMs;
      if (waitMs) await sleep(this.#clock, waitMs, signal);
      return false;
    }
  }
}

/** Sends a minimal request to an API server. Rejects unless it is answered in time. */
export async function pingApiServer(
  gateway: Pick<Gateway, 'list'>,
  cluster: string,
  clock: Clock,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> {
  const limit = new AbortController();
  const end = () => limit.abort();
  signal.addEventListener('abort', end);
  const cancel = clock.after(timeoutMs, end);
  try {
    await gateway.list(cluster, 'statefulsets', {
      namespace: EMPTY_NAMESPACE,
      limit: 1,
      signal: limit.signal,
    });
    limit.signal.throwIfAborted();
  } catch (error) {
    // With namespace-scoped RBAC, a 403 proves that the server responds.
    if (error instanceof GatewayError && error.reason === 'forbidden') return;
    throw error;
  } finally {
    cancel();
    signal.removeEventListener('abort', end);
  }
}
