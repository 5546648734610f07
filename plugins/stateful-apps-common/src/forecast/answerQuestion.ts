import { isLive } from '../assess/context/isLive';
import { unknownReason } from '../assess/context/whyUnknown';
import { Forecast, ForecastQuestion } from '../model';
import { ForecastCase } from './ForecastCase.part';
import { runQuestion } from './forecast';

/** Without the set and its pods of now there is nothing to start from. */
function whyNoForecast({ context }: ForecastCase): string | undefined {
  const unread = (['statefulsets', 'pods'] as const).find(
    resource => !isLive(context, resource),
  );
  return (
    unread && `Not known how it is now: ${unknownReason(context, unread)}.`
  );
}

/**
 * Follows a question from a case. What is not known is taken at its worst and
 * at its best: where that makes a difference, the outcome is `unknown`.
 *
 * @internal
 */
export function answerQuestion(
  subject: ForecastCase,
  question: ForecastQuestion,
): Forecast {
  const why = whyNoForecast(subject);
  if (why) {
    return { outcome: 'unknown', sentence: why, steps: [], notKnown: [why] };
  }
  const atWorst = runQuestion(subject, question, false);
  if (atWorst.notKnown.length === 0) return atWorst;
  const atBest = runQuestion(subject, question, true);
  if (atBest.outcome === atWorst.outcome) return atWorst;
  const { steps, notKnown } = atWorst;
  return {
    outcome: 'unknown',
    sentence: `How it ends hangs on what is not known. At worst: ${atWorst.sentence} At best: ${atBest.sentence}`,
    steps,
    notKnown,
  };
}
