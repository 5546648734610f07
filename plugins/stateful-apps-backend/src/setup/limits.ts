import { toError } from '@backstage/errors';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { SetupFailure } from '@stateful-apps/engine/setup';
import { Clock } from '../lib/clock';

const STEP_MS = 10_000;

export type Attempt<T> =
  | { value: T; failure?: undefined }
  | { value?: undefined; failure: SetupFailure };

/** The time that a run, or a part of it, has left. */
export class TimeBudget {
  readonly #clock: Clock;
  readonly #end: number;

  constructor(clock: Clock, ms: number) {
    this.#clock = clock;
    this.#end = clock.elapsed() + ms;
  }

  get leftMs(): number {
    return this.#end - this.#clock.elapsed();
  }

  /** A budget of at most `ms` within this one. */
  part(ms: number): TimeBudget {
    return new TimeBudget(this.#clock, Math.min(ms, this.leftMs));
  }

  /** Runs one step. Never rejects, and returns in time even if the step ignores its signal. */
  async attempt<T>(
    step: (signal: AbortSignal) => Promise<T>,
    limitMs: number = STEP_MS,
  ): Promise<Attempt<T>> {
    const ms = Math.min(limitMs, this.leftMs);
    // A step that got less than its full time has not failed.
    const failure = {
      reason: ms < limitMs ? 'out-of-time' : 'timeout',
      message: `No response within ${limitMs / 1000} s.`,
    };
    if (ms <= 0) return { failure };
    const controller = new AbortController();
    let cancel = () => {};
    const limit = new Promise<Attempt<T>>(resolve => {
      cancel = this.#clock.after(ms, () => resolve({ failure }));
    });
    try {
      const result = step(controller.signal).then(value => ({ value }));
      return await Promise.race([result, limit]);
    } catch (error) {
      const reason = error instanceof GatewayError ? error.reason : undefined;
      return { failure: { reason, message: messageOf(error) } };
    } finally {
      cancel();
      controller.abort();
    }
  }
}

/** A refused connection to a host with several addresses has a code but no message. */
function messageOf(error: unknown): string {
  const { message, code, name }: NodeJS.ErrnoException = toError(error);
  return message || code || name;
}

/** Lets calls that overlap share one run of `task`. */
export function singleFlight<A extends unknown[], R>(
  task: (...args: A) => Promise<R>,
): (...args: A) => Promise<R> {
  let running: Promise<R> | undefined;
  return (...args) => {
    running ??= task(...args).finally(() => {
      running = undefined;
    });
    return running;
  };
}
