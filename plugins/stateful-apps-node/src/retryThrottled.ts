import { setTimeout } from 'node:timers/promises';

const MAX_RETRIES = 5;

/**
 * Repeats a request that was refused with 429, after its `Retry-After`. A
 * refused write was not applied, so this is safe for every method. If a limit
 * or `signal` ends the wait, the last refusal is thrown.
 *
 * @internal
 */
export async function retryThrottled<T>(
  send: () => Promise<T>,
  options: {
    /** The wait that an error asks for, or `undefined` if it is final. */
    delayOf: (error: unknown) => number | undefined;
    /** Limits all waits together. */
    maxWaitMs: number;
    signal?: AbortSignal;
  },
): Promise<T> {
  const { delayOf, signal } = options;
  let leftMs = options.maxWaitMs;
  for (let retries = 0; ; retries++) {
    try {
      return await send();
    } catch (error) {
      const delayMs = delayOf(error) ?? Infinity;
      leftMs -= delayMs;
      if (retries === MAX_RETRIES || leftMs < 0) throw error;
      await setTimeout(delayMs, undefined, { signal }).catch(() => {
        throw error;
      });
    }
  }
}
