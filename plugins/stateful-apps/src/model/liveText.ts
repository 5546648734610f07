import { errorMessage } from '../api/errors';
import { LiveState } from '../live/LiveState';
import { Translate } from '../translations/Translate';
import { formatAge } from './format';

/** Live data are proven anew every ten seconds, and the backend has five more to notice that they are not. */
const OLD_MS = 20_000;

/** Whether the connection lives and what comes through it is old all the same. */
export function isStale(state: LiveState<unknown>, now: number): boolean {
  return state.status === 'live' && now - state.provenAt > OLD_MS;
}

/** How current the data are, in words; empty before there are any. */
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
