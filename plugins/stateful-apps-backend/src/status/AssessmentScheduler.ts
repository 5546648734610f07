import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../lib/clock';
import { SlicedQueue } from '../lib/SlicedQueue';

/**
 * Minimum time between assessments of one app: at most five updates a second.
 */
const GAP_MS = 200;

/**
 * Schedules an app's assessments: immediately after a change, but rate-limited.
 */
export class AssessmentScheduler {
  readonly ref: AppRef;
  readonly uid: string;
  #lastRun = -Infinity;
  #due?: { at: number; cancel: () => void };
  #isUrgent = false;
  #isQueued = false;
  #ended = false;

  constructor(
    private readonly options: {
      ref: AppRef;
      uid: string;
      clock: Clock;
      queue: SlicedQueue;
      /** Assesses the app. */
      run: () => void;
    },
  ) {
    this.ref = options.ref;
    this.uid = options.uid;
  }

  /**
   * Queues an urgent assessment within `delayMs`, or as soon as the rate limit
   * allows.
   */
  schedule(delayMs = 0): void {
    this.#isUrgent = true;
    if (this.#isQueued) this.options.queue.add(this.#turn, true);
    this.#schedule(delayMs);
  }

  /**
   * Queues a low-priority assessment within `delayMs`, for changes that affect
   * all apps at once.
   */
  scheduleWithOthers(delayMs = 0): void {
    if (delayMs < Infinity) this.#schedule(delayMs);
  }

  #schedule(delayMs: number): void {
    const { clock, queue } = this.options;
    if (this.#ended) return;
    const now = clock.elapsed();
    const at = Math.max(now + delayMs, this.#lastRun + GAP_MS);
    if (this.#due && this.#due.at <= at) return;
    this.#due?.cancel();
    const cancel = clock.after(at - now, () => {
      this.#isQueued = true;
      queue.add(this.#turn, this.#isUrgent);
    });
    this.#due = { at, cancel };
  }

  end(): void {
    this.#ended = true;
    this.#due?.cancel();
  }

  readonly #turn = (): void => {
    if (this.#ended) return;
    this.#due = undefined;
    this.#isUrgent = false;
    this.#isQueued = false;
    this.#lastRun = this.options.clock.elapsed();
    this.options.run();
  };
}
