import { evidence } from '../../assess/checks/check';
import { answerQuestion } from '../../forecast/answerQuestion';
import { runQuestion } from '../../forecast/forecast';
import {
  Forecast,
  ForecastOutcome,
  ForecastQuestion,
  GuardResult,
} from '../../model';
import { OperationCase } from '../small/SmallCase';
import { listServersCommand } from '../small/guards/askServers';

/** Whether all comes back by itself, and nothing is lost. */
function isBorne(
  { view }: OperationCase,
  { outcome, steps, notKnown }: Forecast,
  wantsLess: boolean,
): boolean {
  if (steps.some(({ blockers }) => blockers.length > 0)) return false;
  if (outcome === 'reduced') return wantsLess;
  // How another app bears it nobody can tell; of its pods and volumes all is known.
  if (outcome === 'unknown') {
    return view.kind === 'other' && notKnown.length === 0;
  }
  return outcome === 'continues' || outcome === 'interrupted';
}

/**
 * How the quorum that there is now would be lost for a while. A single server
 * has none to keep.
 */
function lostMeanwhile(
  { view }: OperationCase,
  { steps }: Forecast,
): string | undefined {
  if (!view.quorum?.leader || view.quorum.voters === 1) return undefined;
  const lost = steps.find(
    ({ quorum }) => (quorum?.aliveVoters ?? 0) < (quorum?.needed ?? 0),
  );
  return lost && `Meanwhile the quorum is lost. ${lost.quorum?.sentence}`;
}

function wordsFor(
  outcome: ForecastOutcome,
  sentence: string,
  passes: boolean,
  lost?: string,
): string {
  if (passes && outcome === 'unknown') {
    return 'Its pods come back with their volumes. How the app itself bears it is not known.';
  }
  return outcome === 'interrupted' && lost ? lost : sentence;
}

/**
 * Asks the forecast, with all that is not known at its worst.
 *
 * @param wantsLess - whether fewer pods than now are what is asked for.
 * @internal
 */
export function forecastAllowsGuard(
  subject: OperationCase,
  question: ForecastQuestion,
  wantsLess = false,
): GuardResult {
  const atWorst = runQuestion(subject, question, false);
  const lost = lostMeanwhile(subject, atWorst);
  const passes = isBorne(subject, atWorst, wantsLess) && !lost;
  const { outcome, sentence, steps } = passes
    ? atWorst
    : answerQuestion(subject, question);
  const refusal = outcome === 'unknown' ? 'unknown' : 'fail';
  return {
    guard: 'QuorumKept',
    outcome: passes ? 'pass' : refusal,
    sentence: wordsFor(outcome, sentence, passes, lost),
    evidence: steps.map((step, index) =>
      evidence(
        `StatefulSet/${subject.view.ref.name}`,
        `what if: ${question.type}, step ${index + 1}`,
        step.sentence,
      ),
    ),
    ...(subject.consul && {
      command: listServersCommand(subject, 'consul operator raft list-peers'),
    }),
  };
}
