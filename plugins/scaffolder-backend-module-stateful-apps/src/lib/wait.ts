import { Clock } from '../wait/Clock';

/** How waiting goes on and when it ends. */
export interface WaitOptions {
  clock: Clock;
  intervalMs: number;
  /** Instant at which it is given up. */
  deadline: number;
  signal?: AbortSignal;
}

/**
 * Looks again and again until something is there.
 *
 * @returns what `look` found; `undefined` if the deadline came first.
 * @throws what `look` throws, and the reason of the signal.
 */
export async function pollUntil<T>(
  look: () => Promise<T | undefined>,
  { clock, intervalMs, deadline, signal }: WaitOptions,
): Promise<T | undefined> {
  for (;;) {
    signal?.throwIfAborted();
    const found = await look();
    if (found !== undefined) return found;
    const left = deadline - clock.now();
    if (left <= 0) return undefined;
    await clock.sleep(Math.min(intervalMs, left), signal);
  }
}
