import {
  Protection,
  ProtectionState,
} from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { lastKnown, Tone } from './appearance';

const TONES: Record<ProtectionState, Tone> = {
  failing: 'bad',
  unprotected: 'warn',
  local: 'warn',
  unknown: 'unknown',
  protected: 'good',
  'no-data': 'plain',
};

/** The states that the filter Not protected selects. */
export const NOT_PROTECTED: readonly ProtectionState[] = [
  'failing',
  'unprotected',
  'local',
  'unknown',
];

/**
 * The answer to "can I get the data back?". A protection that is only stated is not green.
 *
 * @param isLabeled - Whether a word that a status could have too, such as Unknown, names its subject.
 */
export function protectionAppearance(
  { state, isStated }: Protection,
  t: Translate,
  { isOutdated = false, isLabeled = false } = {},
): { word: string; tone: Tone } {
  const current = isStated
    ? { word: t('fleet.protection.stated'), tone: TONES['no-data'] }
    : { word: t(`fleet.protection.${state}`), tone: TONES[state] };
  const { word, tone } = isOutdated ? lastKnown(current, t) : current;
  return isLabeled && state !== 'protected' && state !== 'unprotected'
    ? { word: t('fleet.protection.labeled', { state: word }), tone }
    : { word, tone };
}

/** A reason's first sentence, which names the problem, and the rest, which has the fix. */
export function splitReason(reason: string): [first: string, rest: string] {
  const [first, ...rest] = reason.split(/(?<=\.) (?=[A-Z])/);
  return [first, rest.join(' ')];
}

/** Rounding down would understate the loss, so up to a week the unit is the largest that is exact. */
export function formatInterval(seconds: number, t: Translate): string {
  const minutes = Math.ceil(seconds / 60);
  const hours = minutes / 60;
  if (hours > 7 * 24 || (hours > 24 && hours % 24 === 0))
    return t('age.days', { value: String(Math.ceil(hours / 24)) });
  if (minutes % 60 !== 0) return t('age.minutes', { value: String(minutes) });
  return t('age.hours', { value: String(hours) });
}
