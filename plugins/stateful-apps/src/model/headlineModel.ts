import { AppView } from '@stateful-apps/backstage-plugin-common';
import { Translate } from '../translations/Translate';
import { stateAppearance } from './appearance';
import { evidenceRows, Tone } from './Fact';
import { StepModel, stepModel } from './step';
import { sentenceAfter, visibleSentence } from './text';

/** The sentence on the whole app. */
export interface HeadlineModel {
  word: string;
  tone: Tone;
  sentence: string;
  /** What quorum allows; left out where the sentence says it already. */
  quorum?: string;
  /** What is expected next; left out where nothing is. */
  next?: StepModel;
  evidence: ReturnType<typeof evidenceRows>;
}

/** Verdicts about data that are missing: how many servers more may be lost would sound as if all were well. */
const WITHOUT_QUORUM = ['RecreatedEmpty', 'OutdatedDataLead'];

/**
 * What is concluded about an app, and from what.
 *
 * @param repairLink - leads to the repair of the lost quorum, if it runs: it
 * does what would be asked of a person.
 */
export function headlineModel(
  view: AppView,
  t: Translate,
  repairLink?: string,
): HeadlineModel {
  const { verdict, quorum } = view;
  const look = stateAppearance(verdict.state, t);
  const sentence = sentenceAfter(look.word, verdict.sentence);
  const allowed = quorum && visibleSentence(quorum.sentence);
  return {
    ...look,
    sentence,
    quorum:
      allowed &&
      !sentence.includes(allowed) &&
      !WITHOUT_QUORUM.includes(verdict.reason)
        ? allowed
        : undefined,
    next:
      repairLink && verdict.state === 'needs-person'
        ? { sentence: t('repair.run.doesIt'), link: repairLink }
        : stepModel(verdict.next),
    evidence: evidenceRows(verdict.evidence, view.asOf),
  };
}
