import { Clock } from '../clock/Clock';

/**
 * What a promise brings, if it does so in time.
 *
 * @throws what it throws, or that it took too long.
 */
export async function withDeadline<T>(
  clock: Pick<Clock, 'after'>,
  limitMs: number,
  promise: Promise<T>,
): Promise<T> {
  let cancel = () => {};
  const limit = new Promise<never>((_, reject) => {
    cancel = clock.after(limitMs, () =>
      reject(new Error(`There was no answer within ${limitMs / 1000} s`)),
    );
  });
  try {
    return await Promise.race([promise, limit]);
  } finally {
    cancel();
  }
}
