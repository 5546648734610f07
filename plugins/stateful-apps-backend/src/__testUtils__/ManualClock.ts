import { Clock } from '../lib/clock';

interface Task {
  at: number;
  run: () => void;
}

/** A clock that stands still until a test moves it. */
export class ManualClock implements Clock {
  /** The wall-clock time at which `elapsed` was 0. */
  #start: number;
  #elapsed = 0;
  readonly #tasks = new Set<Task>();

  constructor(start: string | number = '2026-11-22T10:00:00.000Z') {
    this.#start = new Date(start).getTime();
  }

  /** Whole milliseconds, like the real clock. */
  now(): number {
    return this.#start + this.elapsed();
  }

  elapsed(): number {
    return Math.floor(this.#elapsed);
  }

  /** The time until the next task is due, or 0 if there is none. */
  get quietMs(): number {
    const next = this.#next(Infinity);
    return next ? Math.max(0, next.at - this.#elapsed) : 0;
  }

  /** Sets the wall clock back, as an administrator or NTP can. */
  setBack(ms: number): void {
    this.#start -= ms;
  }

  after(delayMs: number, run: () => void): () => void {
    // Jittered delays have fractions, but the real clock does not.
    const task = { at: this.#elapsed + Math.ceil(delayMs), run };
    this.#tasks.add(task);
    return () => this.#tasks.delete(task);
  }

  /** Moves time forward and runs what falls due, in order, letting promises settle between. */
  async advance(ms: number): Promise<void> {
    const end = this.#elapsed + ms;
    await settle();
    for (let next = this.#next(end); next; next = this.#next(end)) {
      this.#tasks.delete(next);
      this.#elapsed = Math.max(this.#elapsed, next.at);
      next.run();
      await settle();
    }
    this.#elapsed = end;
    await settle();
  }

  /** Advances in steps until `found` settles. Sockets need real time between the steps. */
  async advanceUntil<T>(found: Promise<T>, stepMs = 20): Promise<T> {
    let waiting = true;
    const result = found.finally(() => {
      waiting = false;
    });
    while (waiting) {
      await this.advance(stepMs);
      await new Promise(resolve => setTimeout(resolve, 2));
    }
    return result;
  }

  #next(end: number): Task | undefined {
    let first: Task | undefined;
    for (const task of this.#tasks) {
      if (task.at <= end && (!first || task.at < first.at)) first = task;
    }
    return first;
  }
}

function settle(): Promise<void> {
  return new Promise(resolve => setImmediate(resolve));
}
