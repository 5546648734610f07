import { useNow } from '../hooks/useNow';
import { LiveState } from '../live/LiveState';
import { OLD_MS } from '../model/liveText';

/** Whether the backend has not confirmed the data for a while. A brief reconnection does not count. */
export function useIsOutdated(state: LiveState<unknown>): boolean {
  return useNow(
    now =>
      (state.status === 'stale' || state.status === 'reconnecting') &&
      now - state.provenAt > OLD_MS,
  );
}

/** The style of what may no longer be true: no color says that it is fine. */
export const OUTDATED = { filter: 'grayscale(1)' };
