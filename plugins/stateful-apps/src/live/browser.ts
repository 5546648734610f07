/** Time as an input, so that tests step it. */
export interface Clock {
  /** Milliseconds since the epoch. */
  now(): number;
  /** Resolves after a while, or at once when the signal is aborted; never rejects. */
  sleep(milliseconds: number, signal: AbortSignal): Promise<void>;
}

export const systemClock: Clock = {
  now: () => Date.now(),
  sleep: (milliseconds, signal) =>
    new Promise(resolve => {
      if (signal.aborted) {
        resolve();
        return;
      }
      const timer = setTimeout(finish, milliseconds);
      function finish() {
        clearTimeout(timer);
        signal.removeEventListener('abort', finish);
        resolve();
      }
      signal.addEventListener('abort', finish);
    }),
};

/** Whether the page is visible. */
export interface Visibility {
  isHidden(): boolean;
  /** Calls the listener on each change. Returns the unsubscribe function. */
  onChange(listener: () => void): () => void;
}

export const documentVisibility: Visibility = {
  isHidden: () => document.visibilityState === 'hidden',
  onChange: listener => {
    document.addEventListener('visibilitychange', listener);
    return () => document.removeEventListener('visibilitychange', listener);
  },
};

/** Resolves once the page is visible or the signal is aborted. */
export function whenVisible(
  visibility: Visibility,
  signal: AbortSignal,
): Promise<void> {
  return new Promise(resolve => {
    if (!visibility.isHidden() || signal.aborted) {
      resolve();
      return;
    }
    const unsubscribe = visibility.onChange(check);
    signal.addEventListener('abort', check);
    function check() {
      if (visibility.isHidden() && !signal.aborted) return;
      unsubscribe();
      signal.removeEventListener('abort', check);
      resolve();
    }
  });
}
