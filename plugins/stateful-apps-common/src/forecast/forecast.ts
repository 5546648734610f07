import { isLive, unknownReason } from '../assess/contextQueries';
import { AppInputs, Forecast, ForecastQuestion } from '../model';
import { describeNoEffect, describeOutcome } from './describeOutcome';
import { createForecastCase, ForecastCase } from './ForecastCase';
import { classifyOutcome, predictVerdict } from './outcome';
import { simulateDrain } from './questions/drain';
import { simulateNodeLoss, simulatePodLoss } from './questions/loss';
import { simulateRollout } from './questions/rollOut';
import { simulateScale } from './questions/scale';
import { Simulation } from './simulation/Simulation';

function follow(course: Simulation, question: ForecastQuestion): void {
  switch (question.type) {
    case 'lose-pods':
      simulatePodLoss(course, question.ordinals, 'lost');
      break;
    case 'delete-pods':
      simulatePodLoss(course, question.ordinals, 'deleted');
      break;
    case 'lose-node':
      simulateNodeLoss(course, question.node);
      break;
    case 'drain-node':
      simulateDrain(course, question.node);
      break;
    case 'scale':
      simulateScale(course, question.replicas);
      break;
    case 'roll-out':
      simulateRollout(course);
      break;
    default:
      throw new TypeError(`No such question: ${JSON.stringify(question)}`);
  }
}

/**
 * Follows a question once, with all that is not known taken at its best or at
 * its worst.
 *
 * @internal
 */
export function runQuestion(
  subject: ForecastCase,
  question: ForecastQuestion,
  hopes: boolean,
): Forecast {
  const course = new Simulation(subject, hopes);
  follow(course, question);
  const outcome = classifyOutcome(course);
  const verdict = predictVerdict(course, outcome);
  return {
    outcome,
    sentence:
      outcome === 'unaffected'
        ? describeNoEffect(subject, question)
        : describeOutcome(course, outcome),
    ...(verdict && { verdict }),
    steps: course.steps,
    notKnown: [...course.notKnown],
  };
}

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
