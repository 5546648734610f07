import { Clock } from './clock';

/** Lets a loop sleep until something happened, time is up or it is to end. */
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

  /** Something happened; the loop looks again, now or when it next sleeps. */
  notify(): void {
    this.#happened = true;
    this.#resumeEarly?.();
  }

  /** Whether something happened before the time was up. */
  async sleep(ms: number): Promise<boolean> {
    if (!this.#happened) await this.#wait(ms, true);
    const happened = this.#happened;
    this.#happened = false;
    return happened;
  }

  /** Waits whatever happens, unless it is to end. */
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
      reject(new Error(`No response within ${limitMs / 1000} s`)),
    );
  });
  try {
    return await Promise.race([promise, limit]);
  } finally {
    cancel();
  }
}

/** Does a task for all at once, and waits for each, also where one fails. */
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

/** Does a task for all at once. None is left behind when one fails; its error is thrown then. */
export async function runAll<T>(
  all: readonly T[],
  task: (one: T) => Promise<unknown>,
): Promise<void> {
  const [failure] = (await runAllSettled(all, task)).values();
  if (failure) throw failure;
}
