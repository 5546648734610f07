import {
  AppView,
  DrainOrderView,
  Forecast,
  ForecastOutcome,
  ForecastQuestion,
  ForecastStep,
} from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { visibleSentence, visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** The backend's limit. */
export const MAX_REPLICAS = 100;

/** The form's values. Values of other scenario types are kept. */
export interface QuestionDraft {
  type: ForecastQuestion['type'];
  ordinals: readonly number[];
  node: string;
  zone: string;
  /** As typed. */
  replicas: string;
}

/** The default scenario: the loss of the pod with the highest ordinal. */
export function firstDraft({ identities, set }: AppView): QuestionDraft {
  const last = identities.at(-1);
  return {
    type: 'lose-pods',
    ordinals: last ? [last.ordinal] : [],
    node: last?.place?.node ?? '',
    zone: last?.place?.zone ?? '',
    replicas: String(Math.max(set.replicas - 1, 0)),
  };
}

/** The request for a draft, or `undefined` while the draft is incomplete. */
export function draftQuestion(
  draft: QuestionDraft,
): ForecastQuestion | undefined {
  const { type, ordinals, node, zone, replicas } = draft;
  switch (type) {
    case 'lose-pods':
    case 'delete-pods':
      return ordinals.length > 0
        ? { type, ordinals: [...ordinals] }
        : undefined;
    case 'lose-node':
    case 'drain-node':
      return node ? { type, node } : undefined;
    case 'zone-outage':
      return zone ? { type, zone } : undefined;
    case 'scale':
      return /^\d{1,3}$/.test(replicas) && Number(replicas) <= MAX_REPLICAS
        ? { type, replicas: Number(replicas) }
        : undefined;
    default:
      return { type };
  }
}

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

/** The fields of a forecast that decide its label. */
export type LabeledOutcome = Pick<
  Forecast,
  'outcome' | 'staysAvailable' | 'mayStayAvailable' | 'staysDown'
>;

/** The label and tone of an outcome. */
export function outcomeAppearance(
  { outcome, staysAvailable, mayStayAvailable, staysDown }: LabeledOutcome,
  t: Translate,
): { word: string; tone: Tone } {
  if (staysDown) return { word: t('whatIf.staysDown'), tone: TONES['at-risk'] };
  if (staysAvailable)
    return { word: t('whatIf.staysAvailable'), tone: TONES.continues };
  if (mayStayAvailable && outcome === 'interrupted')
    return { word: t('whatIf.mayStayAvailable'), tone: TONES.interrupted };
  return { word: t(`whatIf.outcome.${outcome}`), tone: TONES[outcome] };
}

/** The nodes in drain order. */
export function drainRows(
  { nodes }: DrainOrderView,
  t: Translate,
): Array<{ key: string; cells: string[] }> {
  return nodes.map(({ node, zone, identities, leads, forecast }, index) => {
    const { word } = outcomeAppearance(forecast, t);
    const place = zone ? `, ${t('whatIf.drain.zone', { zone })}` : '';
    const leader = leads ? ` (${t('whatIf.drain.leads')})` : '';
    return {
      key: node,
      cells: [
        String(index + 1),
        visibleText(`${node}${place}`),
        visibleText(`${identities.join(', ')}${leader}`),
        visibleSentence(`${word}. ${forecast.sentence}`),
      ],
    };
  });
}

/** A forecast as text: how it ends, and a table of what happens until then. */
export interface ForecastModel {
  word: string;
  tone: Tone;
  sentence: string;
  columns: string[];
  rows: Array<{ key: string; cells: string[] }>;
  notKnown: string[];
}

function quorumCells(step: ForecastStep, t: Translate): string[] {
  const { quorum, writes } = step;
  const isCounted = quorum?.aliveVoters !== undefined;
  return [
    isCounted
      ? t('whatIf.votersAlive', {
          alive: String(quorum.aliveVoters),
          all: String(quorum.voters),
          needed: String(quorum.needed),
        })
      : t('whatIf.writesGo.unknown'),
    t(`whatIf.writesGo.${writes ?? 'unknown'}`),
  ];
}

function textOf(sentences: readonly string[], t: Translate): string {
  return sentences.length > 0
    ? sentences.map(visibleSentence).join(' ')
    : t('whatIf.nothing');
}

/**
 * Prepares a forecast for display. Apps without a quorum get no quorum columns.
 */
export function forecastModel(forecast: Forecast, t: Translate): ForecastModel {
  const { sentence, steps, notKnown } = forecast;
  const hasQuorum = steps.some(({ writes }) => writes !== undefined);
  return {
    ...outcomeAppearance(forecast, t),
    sentence: visibleSentence(sentence),
    columns: [
      t('whatIf.step'),
      t('whatIf.what'),
      t('whatIf.takes'),
      ...(hasQuorum ? [t('whatIf.voters'), t('whatIf.writes')] : []),
      t('whatIf.lost'),
      t('whatIf.heldUp'),
    ],
    rows: steps.map((step, index) => {
      const [from, to] = step.seconds ?? [];
      const blockers = step.blockers.map(blocker => blocker.sentence);
      return {
        key: String(index),
        cells: [
          String(index + 1),
          visibleSentence(step.sentence),
          from === undefined || to === undefined
            ? ''
            : t('whatIf.seconds', { from: String(from), to: String(to) }),
          ...(hasQuorum ? quorumCells(step, t) : []),
          textOf(step.lost, t),
          textOf(blockers, t),
        ],
      };
    }),
    notKnown: notKnown.map(visibleSentence),
  };
}
