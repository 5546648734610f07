import { Clock } from '../types';

/**
 * A clock with a lifetime: `dispose` cancels all pending tasks. While it is
 * halted no task runs; tasks that fall due run as soon as it resumes.
 */
export class ScopedClock implements Clock {
  private readonly pending = new Set<() => void>();
  private readonly due = new Set<() => void>();
  private disposed = false;
  private halted = false;

  constructor(private readonly clock: Clock) {}

  get isHalted(): boolean {
    return this.halted;
  }

  now(): number {
    return this.clock.now();
  }

  after(delayMs: number, task: () => void): () => void {
    if (this.disposed) return () => {};
    const run = () => task();
    const cancel = this.clock.after(delayMs, () => {
      this.pending.delete(cancel);
      if (this.halted) this.due.add(run);
      else run();
    });
    this.pending.add(cancel);
    return () => {
      this.pending.delete(cancel);
      this.due.delete(run);
      cancel();
    };
  }

  halt(): void {
    this.halted = true;
  }

  goOn(): void {
    this.halted = false;
    for (const run of this.due) {
      if (this.halted) return;
      this.due.delete(run);
      run();
    }
  }

  /** Calls `task` again and again, first after one period. */
  every(periodMs: number, task: () => void): void {
    this.after(periodMs, () => {
      task();
      this.every(periodMs, task);
    });
  }

  dispose(): void {
    this.disposed = true;
    for (const cancel of this.pending) cancel();
    this.pending.clear();
    this.due.clear();
  }
}
