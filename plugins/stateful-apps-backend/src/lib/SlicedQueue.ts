import { Clock } from './clock';

/** How long tasks run before the queue yields to the event loop. */
const SLICE_MS = 10;

/**
 * Runs tasks in short slices, so that a thousand of them do not block requests.
 * Urgent tasks run first, each kind in order. Every slice also runs one other
 * task, to prevent starvation.
 */
export class SlicedQueue {
  readonly #clock: Clock;
  readonly #urgent = new Set<() => void>();
  readonly #others = new Set<() => void>();
  #planned = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Adds a task, or promotes a waiting task to urgent. */
  add(task: () => void, isUrgent: boolean): void {
    if (isUrgent) {
      this.#others.delete(task);
      this.#urgent.add(task);
    } else if (!this.#urgent.has(task)) this.#others.add(task);
    this.#plan();
  }

  #plan(): void {
    if (this.#planned || this.#urgent.size + this.#others.size === 0) return;
    this.#planned = true;
    this.#clock.after(0, () => {
      this.#planned = false;
      this.#slice();
      this.#plan();
    });
  }

  #slice(): void {
    const end = this.#clock.now() + SLICE_MS;
    for (const task of this.#urgent) {
      this.#urgent.delete(task);
      task();
      if (this.#clock.now() >= end) break;
    }
    for (const task of this.#others) {
      this.#others.delete(task);
      task();
      if (this.#clock.now() >= end) return;
    }
  }
}
