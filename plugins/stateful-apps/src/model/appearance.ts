import {
  AppSummary,
  AppVerdict,
  HealthState,
  Survival,
} from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';

const TONES: Record<HealthState, Tone> = {
  healthy: 'good',
  healing: 'busy',
  unknown: 'unknown',
  'needs-person': 'bad',
};

/** What an app's status rests on. */
export type Checked = AppVerdict['checked'];

/** The label and tone of a status of an app or a replica. Two reason codes matter more than their state. */
export function stateAppearance(
  state: HealthState,
  t: Translate,
  checked: Checked,
  reason?: string,
): { word: string; tone: Tone } {
  if (reason === 'VolumeFilling')
    return { word: t('state.fillingUp'), tone: 'warn' };
  if (reason === 'ScaledToZero')
    return { word: t('state.stopped'), tone: 'stopped' };
  if (state === 'healthy' && checked === 'pods')
    return { word: t('state.podsReady'), tone: 'ready' };
  const key = state === 'needs-person' ? 'needsPerson' : state;
  return { word: t(`state.${key}`), tone: TONES[state] };
}

/** The label and tone of an app in a list, whose rows have no reason code. */
export function appAppearance(
  { state, checked, isFilling, identities }: AppSummary,
  t: Translate,
): { word: string; tone: Tone } {
  if (state === 'healthy' && identities === '')
    return stateAppearance(state, t, checked, 'ScaledToZero');
  return stateAppearance(state, t, checked, isFilling && 'VolumeFilling');
}

/** Describes which events a volume's data survives. */
export function survivalText(survival: Survival, t: Translate): string {
  switch (survival) {
    case 'survives-pod':
      return t('board.volumes.survivesPod');
    case 'dies-with-node':
      return t('board.volumes.diesWithNode');
    case 'dies-with-pod':
      return t('board.volumes.diesWithPod');
    case 'dies-with-container':
      return t('board.volumes.diesWithContainer');
    case 'not-data':
      return t('board.volumes.notData');
    default:
      return t('board.volumes.unknown');
  }
}

/**
 * The severity of a value. It is always shown with text, and with an icon
 * unless it is plain or quiet.
 */
export type Tone =
  | 'plain'
  | 'quiet'
  | 'good'
  | 'ready'
  | 'stopped'
  | 'busy'
  | 'unknown'
  | 'warn'
  | 'bad';

/** The label and tone of a status that may no longer be true. */
export function lastKnown(
  { word }: { word: string },
  t: Translate,
): { word: string; tone: Tone } {
  return { word: t('state.lastKnown', { state: word }), tone: 'unknown' };
}
