import pLimit from 'p-limit';
import { Clock } from './clock';

/** Lets a loop sleep until it is notified, times out or is aborted. */
export class Wakeup {
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  #happened = false;
  #resume?: () => void;
  #resumeEarly?: () => void;

  constructor(clock: Clock, signal: AbortSignal) {
    this.#clock = clock;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.#resume?.(), { once: true });
  }

  /** Ends the current `sleep`, or skips the next one. */
  notify(): void {
    this.#happened = true;
    this.#resumeEarly?.();
  }

  /** Returns whether `notify` was called before the timeout. */
  async sleep(ms: number): Promise<boolean> {
    if (!this.#happened) await this.#wait(ms, true);
    const happened = this.#happened;
    this.#happened = false;
    return happened;
  }

  /** Waits for the full time despite `notify`, unless aborted. */
  async pause(ms: number): Promise<void> {
    await this.#wait(ms, false);
  }

  async #wait(ms: number, early: boolean): Promise<void> {
    if (this.#signal.aborted) return;
    await new Promise<void>(resolve => {
      const cancel = this.#clock.after(ms, resolve);
      this.#resume = () => {
        cancel();
        resolve();
      };
      this.#resumeEarly = early ? this.#resume : undefined;
    });
    this.#resume = undefined;
    this.#resumeEarly = undefined;
  }
}

/** Settles like `promise`, or rejects after `limitMs`. */
export async function withDeadline<T>(
  clock: Pick<Clock, 'after'>,
  limitMs: number,
  promise: Promise<T>,
): Promise<T> {
  let cancel = () => {};
  const limit = new Promise<never>((_, reject) => {
    cancel = clock.after(limitMs, () =>
      reject(new Error(`No response within ${limitMs / 1000} s`)),
    );
  });
  try {
    return await Promise.race([promise, limit]);
  } finally {
    cancel();
  }
}

/**
 * Runs a task for all items concurrently, waits for all, and returns the
 * failures.
 */
export async function runAllSettled<T>(
  all: readonly T[],
  task: (one: T) => Promise<unknown>,
): Promise<Map<T, Error>> {
  const results = await Promise.allSettled(all.map(task));
  return new Map(
    results.flatMap((result, index) =>
      result.status === 'rejected' ? [[all[index], result.reason]] : [],
    ),
  );
}

/**
 * Runs a task for all items concurrently, waits for all, then throws the first
 * failure.
 */
export async function runAll<T>(
  all: readonly T[],
  task: (one: T) => Promise<unknown>,
): Promise<void> {
  const [failure] = (await runAllSettled(all, task)).values();
  if (failure) throw failure;
}

/** Maps items in order, with at most `limit` tasks at a time. */
export async function mapLimited<T, R>(
  items: readonly T[],
  limit: number,
  task: (item: T) => Promise<R>,
): Promise<R[]> {
  const limited = pLimit(limit);
  return Promise.all(items.map(item => limited(task, item)));
}
