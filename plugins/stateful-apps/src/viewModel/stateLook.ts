import { HealthState } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../model/Fact';
import { Translate } from '../translations/Translate';

const TONES: Record<HealthState, Tone> = {
  healthy: 'good',
  healing: 'busy',
  unknown: 'unknown',
  'needs-person': 'bad',
};

/** The word and the tone by which a state of health is shown. */
export function stateAppearance(
  state: HealthState,
  t: Translate,
): { word: string; tone: Tone } {
  const key = state === 'needs-person' ? 'needsPerson' : state;
  return { word: t(`state.${key}`), tone: TONES[state] };
}
