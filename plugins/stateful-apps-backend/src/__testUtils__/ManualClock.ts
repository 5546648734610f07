import { Clock } from '../lib/clock';

interface Task {
  at: number;
  run: () => void;
}

/** A clock that stands still until a test moves it. */
export class ManualClock implements Clock {
  /** What the machine takes for the instant of its start. */
  #start: number;
  #elapsed = 0;
  readonly #tasks = new Set<Task>();

  constructor(start: string | number = '2026-11-22T10:00:00.000Z') {
    this.#start = new Date(start).getTime();
  }

  /** In whole milliseconds, as the real one: tasks may be due between two. */
  now(): number {
    return this.#start + this.elapsed();
  }

  elapsed(): number {
    return Math.floor(this.#elapsed);
  }

  /** For how long nothing falls due; 0 where nothing ever will. */
  get quietMs(): number {
    const next = this.#next(Infinity);
    return next ? Math.max(0, next.at - this.#elapsed) : 0;
  }

  /** Sets the machine's time back, as who looks after it may do. */
  setBack(ms: number): void {
    this.#start -= ms;
  }

  after(delayMs: number, run: () => void): () => void {
    // Delays with jitter have fractions; the machine's clock has none.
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
