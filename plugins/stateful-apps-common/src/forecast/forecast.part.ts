import { AppInputs, Forecast, ForecastQuestion } from '../model';
import { createForecastCase } from './ForecastCase';
import { answerQuestion } from './answerQuestion';

/**
 * What would happen to an app if ...: step by step, with the quorum after each,
 * what would be lost and who would hold it up. Counts and judges with the
 * functions of the assessment.
 *
 * Pure; does not throw for a question that fits its type.
 *
 * @param inputs - as for an assessment, but with all nodes of the cluster.
 * @public
 */
export function forecast(
  inputs: AppInputs,
  question: ForecastQuestion,
): Forecast {
  const answer = answerQuestion(createForecastCase(inputs), question);
  const { owner } = inputs.statefulSet;
  if (!owner || question.type !== 'scale' || answer.steps.length === 0)
    return answer;
  const warning = `${owner.kind} ${owner.name} controls the StatefulSet, and its operator may revert the change.`;
  return { ...answer, sentence: `${answer.sentence} ${warning}` };
}
