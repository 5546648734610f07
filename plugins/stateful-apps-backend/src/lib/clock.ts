import {
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';

/** Time as this plugin knows it, so that tests can step it. */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /** Milliseconds since an instant of its own; nobody sets it back. */
  elapsed(): number;
  /** Calls `task` once, `delayMs` from now; the answer takes it back. */
  after(delayMs: number, task: () => void): () => void;
}

/** The machine's own time. Its timers do not keep the process alive. */
export const systemClock: Clock = {
  now: () => Date.now(),
  elapsed: () => performance.now(),
  after(delayMs, task) {
    const timer = setTimeout(task, delayMs);
    timer.unref();
    return () => clearTimeout(timer);
  },
};

/** The time of the plugin. */
export const clockServiceRef = createServiceRef<Clock>({
  id: 'stateful-apps.clock',
  defaultFactory: async service =>
    createServiceFactory({ service, deps: {}, factory: () => systemClock }),
});

/** The present instant of a clock, as the API writes instants (ISO 8601). */
export function isoTime(clock: Pick<Clock, 'now'>): string {
  return new Date(clock.now()).toISOString();
}

/** An instant of the API (ISO 8601) without the fraction of its second. */
export function wholeSeconds(instant: string): string {
  return `${new Date(instant).toISOString().slice(0, 19)}Z`;
}

/** Resolves after `ms`, or at once when the signal aborts. */
export function sleep(
  clock: Clock,
  ms: number,
  signal: AbortSignal,
): Promise<void> {
  return new Promise(resolve => {
    if (signal.aborted) {
      resolve();
      return;
    }
    let cancel = () => {};
    const wake = () => {
      cancel();
      signal.removeEventListener('abort', wake);
      resolve();
    };
    cancel = clock.after(ms, wake);
    signal.addEventListener('abort', wake);
  });
}
