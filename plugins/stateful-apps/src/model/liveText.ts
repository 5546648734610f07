import { errorMessage } from '../api/errors';
import { LiveState } from '../live/LiveState';
import { Translate } from '../translations/Translate';
import { formatAge } from './format';

/**
 * Live data is confirmed every 10 s, and the backend needs up to 5 s more to
 * notice that it is not.
 */
export const OLD_MS = 20_000;

/** Whether the data is old although the connection is alive. */
export function isStale(state: LiveState<unknown>, now: number): boolean {
  return state.status === 'live' && now - state.provenAt > OLD_MS;
}

/** Describes how current the data is. Empty until data has loaded. */
export function liveText(
  state: LiveState<unknown>,
  now: number,
  t: Translate,
): string {
  switch (state.status) {
    case 'live':
      return t(isStale(state, now) ? 'live.old' : 'live.asOf', {
        age: formatAge(now - state.provenAt, t),
      });
    case 'stale':
      return t('live.stale', { age: formatAge(now - state.provenAt, t) });
    case 'reconnecting':
      return t('live.reconnecting', {
        age: formatAge(now - state.provenAt, t),
        message: errorMessage(state.error),
      });
    case 'paused':
      return t('live.paused');
    case 'gone':
      return t('live.gone');
    default:
      return '';
  }
}
