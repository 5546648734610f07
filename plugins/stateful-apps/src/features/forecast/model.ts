import {
  AppView,
  DrainOrderView,
  Forecast,
  ForecastLabel,
  ForecastQuestion,
  ForecastStep,
} from '@stateful-apps/backstage-plugin-common';
import { labelsOf } from '@stateful-apps/backstage-plugin-common/internal';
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

const LOOKS = {
  none: ['outcome.unaffected', 'good'],
  'stays-available': ['outcome.continues', 'good'],
  'others-serve': ['staysAvailable', 'good'],
  'some-pods-stop': ['mayStayAvailable', 'busy'],
  'temporarily-unavailable': ['outcome.interrupted', 'busy'],
  'reduced-capacity': ['outcome.reduced', 'warn'],
  'at-risk': ['outcome.at-risk', 'warn'],
  down: ['staysDown', 'bad'],
  'quorum-lost': ['outcome.quorum-lost', 'bad'],
  'data-lost': ['outcome.data-lost', 'bad'],
  blocked: ['outcome.blocked', 'warn'],
  unknown: ['outcome.unknown', 'unknown'],
} as const satisfies Record<ForecastLabel, [string, Tone]>;

/** The text and tone of a label. */
export function labelAppearance(
  label: ForecastLabel,
  t: Translate,
): { word: string; tone: Tone } {
  const [key, tone] = LOOKS[label];
  return { word: t(`whatIf.${key}`), tone };
}

/** All labels of a forecast as one text, with the tone of the one that warns most. */
export function outcomeAppearance(
  { impact }: Pick<Forecast, 'impact'>,
  t: Translate,
): { word: string; tone: Tone } {
  const looks = labelsOf(impact).map(it => labelAppearance(it, t));
  const { tone } =
    looks.find(it => !['good', 'busy'].includes(it.tone)) ?? looks[0];
  return { word: looks.map(it => it.word).join('. '), tone };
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
