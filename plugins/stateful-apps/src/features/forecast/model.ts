import { Forecast, ForecastStep } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/Fact';
import { outcomeAppearance } from '../../viewModel/outcomeLook';
import { Translate } from '../../translations/Translate';
import { visibleSentence } from '../../viewModel/visibleSentence';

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

/** What would happen, ready to be shown. Apps without a quorum have no columns for it. */
export function forecastModel(forecast: Forecast, t: Translate): ForecastModel {
  const { outcome, sentence, steps, notKnown } = forecast;
  const hasQuorum = steps.some(({ writes }) => writes !== undefined);
  return {
    ...outcomeAppearance(outcome, t),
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
