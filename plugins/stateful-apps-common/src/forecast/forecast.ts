import { Forecast, ForecastQuestion } from '../model';
import { classifyOutcome } from './outcome';
import { describeOutcome } from './describeOutcome';
import { predictVerdict } from './conclusion/verdictOf';
import { describeNoEffect } from './conclusion/whyUnaffected';
import { Simulation } from './simulation/Simulation';
import { ForecastCase } from './ForecastCase.part';
import { simulateDrain } from './questions/drain';
import { simulateNodeLoss } from './questions/loss';
import { simulatePodLoss } from './questions/losePods';
import { simulateRollout } from './questions/rollOut';
import { simulateScale } from './questions/scale.part';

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
