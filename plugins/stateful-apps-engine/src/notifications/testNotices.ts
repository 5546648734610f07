import { formatAppName } from '../common';
import { AlertRule, isBlind } from './Finding';

const FAILED = 'failed';
/** A second copy has failed too. */
const CONFIRMED = 'failed twice';

/** A restore test failed, or two in a row had no result. */
export const testAlert: AlertRule = ({ view, delayMs }, told) => {
  const { state, reason = '', isRepeated, last } = view.protection?.test ?? {};
  const isUntested = state === 'not-tested' && isRepeated;
  if (!told && state !== 'failed' && !isUntested) return undefined;
  const name = formatAppName(view.ref);
  if (state === 'failed' || isUntested) {
    const failure = isRepeated ? CONFIRMED : FAILED;
    return {
      told: isUntested ? 'not tested' : failure,
      delayMs,
      notice: {
        title: isUntested
          ? `The restore of ${name} could not be tested twice in a row`
          : `The restore test of ${name} failed`,
        description: reason,
        severity: isUntested ? 'normal' : 'high',
      },
    };
  }
  const hasPassed = state === 'passed' || state === 'readable';
  // Before the copies are read, and while another cause prevents tests, nothing has ended.
  const isUnread = !state && view.protection?.state === 'unknown';
  if (
    isBlind(view) ||
    isUnread ||
    (state === 'not-tested' && told === 'not tested')
  )
    return undefined;
  const onlyCopy =
    told === FAILED
      ? ' So only the earlier copy was affected, and not the live data.'
      : '';
  return {
    delayMs: 0,
    notice: {
      title: hasPassed
        ? `The restore test of ${name} passes again`
        : `The restore test of ${name} is no longer reported`,
      description: hasPassed
        ? `${last?.copy} has passed.${onlyCopy} ${reason}`
        : 'Its result was accepted, or the app no longer has that data.',
      severity: 'low',
    },
  };
};
