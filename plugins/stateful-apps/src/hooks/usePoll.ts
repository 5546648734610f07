import { useEffect } from 'react';
import useLatest from 'react-use/esm/useLatest';
import { documentVisibility } from '../live/browser';

/**
 * Calls `reload` at an interval while the browser tab is visible, and when the
 * tab becomes visible again.
 *
 * @param intervalMs - `undefined` pauses it.
 */
export function usePoll(
  reload: () => void,
  intervalMs: number | undefined,
): void {
  const latest = useLatest(reload);
  useEffect(() => {
    if (intervalMs === undefined) return undefined;
    const poll = () => {
      if (!documentVisibility.isHidden()) latest.current();
    };
    const timer = setInterval(poll, intervalMs);
    const unsubscribe = documentVisibility.onChange(poll);
    return () => {
      clearInterval(timer);
      unsubscribe();
    };
  }, [latest, intervalMs]);
}
