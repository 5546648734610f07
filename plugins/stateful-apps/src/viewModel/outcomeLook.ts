import { ForecastOutcome } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../model/Fact';
import { Translate } from '../translations/Translate';

const TONES: Record<ForecastOutcome, Tone> = {
  unaffected: 'good',
  continues: 'good',
  interrupted: 'busy',
  reduced: 'warn',
  'at-risk': 'warn',
  blocked: 'warn',
  unknown: 'unknown',
  'quorum-lost': 'bad',
  'data-lost': 'bad',
};

/** The word and the tone by which an outcome is shown. */
export function outcomeAppearance(
  outcome: ForecastOutcome,
  t: Translate,
): { word: string; tone: Tone } {
  return { word: t(`whatIf.outcome.${outcome}`), tone: TONES[outcome] };
}
