import { createContext, useSyncExternalStore } from 'react';

/** The offset from the browser's clock to the backend's, in milliseconds. */
export const ServerClock = createContext(0);

const TICK_MS = 1_000;
const listeners = new Set<() => void>();
let timer: ReturnType<typeof setInterval> | undefined;
let cachedNow = 0;
let isPinned = false;

// React reads a snapshot several times per render and requires the same value,
// so the time is pinned until the running code yields.
function currentTime(): number {
  if (isPinned) return cachedNow;
  isPinned = true;
  Promise.resolve().then(() => {
    isPinned = false;
  });
  const now = Date.now();
  if (Math.abs(now - cachedNow) >= TICK_MS) cachedNow = now;
  return cachedNow;
}

// One timer for all ages on a page: they change together, and cost nothing when none is shown.
function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  timer ??= setInterval(() => {
    cachedNow = Date.now();
    for (const each of listeners) each();
  }, TICK_MS);
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    clearInterval(timer);
    timer = undefined;
  };
}

/**
 * A value computed from the current time. It is checked once a second, and
 * rerenders when it changes.
 */
export function useNow<TResult extends string | number | boolean>(
  compute: (nowMs: number) => TResult,
): TResult {
  return useSyncExternalStore(subscribe, () => compute(currentTime()));
}
