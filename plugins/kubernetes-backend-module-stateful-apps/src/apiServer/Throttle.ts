import { GatewayError } from '@stateful-apps/backstage-plugin-node';

/**
 * Honours `Retry-After` for reads: until it has passed, the same read fails
 * without a request. It applies per path, because a pod can forge a 429 through
 * `pods/proxy`, and must not pause the reads of other apps.
 */
export class Throttle {
  /** When each read can be sent again, as `performance.now()`. */
  readonly #pausedUntil = new Map<string, number>();

  async run<T>(key: string, read: () => Promise<T>): Promise<T> {
    const leftMs = (this.#pausedUntil.get(key) ?? 0) - performance.now();
    // A caller's timer can fire slightly before the pause ends.
    if (leftMs > 50) {
      throw new GatewayError(
        'throttled',
        'The API server is throttling requests (429). This one is paused as its Retry-After asks.',
        { status: 429, retryAfterMs: Math.ceil(leftMs) },
      );
    }
    try {
      return await read();
    } catch (error) {
      if (error instanceof GatewayError && error.reason === 'throttled') {
        this.#pause(key, error.retryAfterMs ?? 0);
      }
      throw error;
    }
  }

  #pause(key: string, ms: number): void {
    const now = performance.now();
    for (const [other, until] of this.#pausedUntil) {
      if (until <= now) this.#pausedUntil.delete(other);
    }
    this.#pausedUntil.set(key, now + ms);
  }
}
