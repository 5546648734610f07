import { errorMessage } from '../api/saidBy';
import { LiveState } from '../hooks/live/LiveState';
import { formatAge } from '../viewModel/formatAge';
import { isStale } from '../viewModel/isOld';
import { Translate } from '../translations/Translate';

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
