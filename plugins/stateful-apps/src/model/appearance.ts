import {
  AppSummary,
  AppVerdict,
  HealthState,
  Survival,
} from '@stateful-apps/backstage-plugin-common';
import { isDataAtRisk } from '@stateful-apps/backstage-plugin-common/internal';
import { Translate } from '../translations/Translate';

const TONES: Record<HealthState, Tone> = {
  healthy: 'good',
  healing: 'busy',
  unknown: 'unknown',
  'needs-person': 'bad',
};

/** What an app's status rests on. */
export type Checked = AppVerdict['checked'];

/** The label and tone of a health state of an app or a replica. */
export function stateAppearance(
  state: HealthState,
  t: Translate,
  checked: Checked,
): { word: string; tone: Tone } {
  if (state === 'healthy' && checked === 'pods')
    return { word: t('state.podsReady'), tone: 'ready' };
  const key = state === 'needs-person' ? 'needsPerson' : state;
  return { word: t(`state.${key}`), tone: TONES[state] };
}

/** The label and tone of an app's current status. Without replicas, "Pods ready" would be untrue. */
export function appAppearance(
  app: Pick<AppSummary, 'state' | 'checked'> & {
    identities: ArrayLike<unknown>;
  },
  t: Translate,
): { word: string; tone: Tone } {
  const look = stateAppearance(app.state, t, app.checked);
  return look.tone === 'ready' && app.identities.length === 0
    ? { ...look, word: t('state.stopped') }
    : look;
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

/** Where an app's data is kept. The loss of a node is no cause for a warning if other nodes have a copy. */
export function storageAppearance(
  summary: AppSummary,
  t: Translate,
): { text: string; tone: Tone } {
  const { storage, copies } = summary;
  if (copies && ['survives-pod', 'dies-with-node'].includes(storage))
    return {
      text: t('app.strip.copies', { copies: String(copies) }),
      tone: 'plain',
    };
  const tone = storage === 'unknown' ? 'unknown' : 'warn';
  return {
    text: survivalText(storage, t),
    tone: isDataAtRisk(summary) ? tone : 'plain',
  };
}
