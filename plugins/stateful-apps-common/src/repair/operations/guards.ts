import { evidence } from '../../assess/checks/check';
import { answerQuestion, runQuestion } from '../../forecast/forecast';
import { execCommand } from '../../lib/shell';
import {
  Forecast,
  ForecastOutcome,
  ForecastQuestion,
  GuardResult,
} from '../../model';
import { nobodyElseActsGuard } from '../consul/guards/nobodyElseActs';
import { failedGuard, OperationCase } from './OperationCase';

/** The line that has one of Consul's servers tell what all of them know. @internal */
export function listServersCommand(
  { servers, context: { set } }: OperationCase,
  command: string,
): string {
  const first = servers[0]?.name ?? `${set.name}-${set.startOrdinal}`;
  return execCommand(set, first, command);
}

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
  return lost && `Quorum would be lost temporarily. ${lost.quorum?.sentence}`;
}

function wordsFor(
  outcome: ForecastOutcome,
  sentence: string,
  passes: boolean,
  lost?: string,
): string {
  if (passes && outcome === 'unknown') {
    return 'The pods are recreated with their volumes. It is unknown how the app itself tolerates that.';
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

/** What changes raft or needs a copy of its data has to have a leader with a quorum behind it. @internal */
export function hasLeaderGuard(subject: OperationCase): GuardResult {
  const { consul, view } = subject;
  const leader = consul?.quorum.leader;
  const object = `Consul/${view.ref.name}`;
  const found = {
    evidence: [evidence(object, '/v1/status/leader', leader ?? 'none')],
    command: listServersCommand(
      subject,
      'consul operator raft list-peers -stale',
    ),
  };
  return leader
    ? {
        guard: 'HasLeader',
        outcome: 'pass',
        sentence: `${leader} is the leader.`,
        ...found,
      }
    : failedGuard(
        'HasLeader',
        `${
          consul?.quorum.sentence ?? 'No server could be queried.'
        } This operation requires a leader.`,
        found,
      );
}

/**
 * As for a lost quorum, as far as it matters here.
 *
 * @param changes - `set`: a tool that puts back what its source says would undo
 * it. `rollout`: the same, and a roll-out that is under way is what it is about.
 * @internal
 */
export function noOtherActorGuard(
  { context, rollout, source }: OperationCase,
  changes: 'pods' | 'set' | 'rollout' = 'pods',
): GuardResult {
  const result = nobodyElseActsGuard.check({
    context,
    rollout: changes === 'rollout' ? { ...rollout, moving: false } : rollout,
    ...(source && changes !== 'pods' && { source }),
  });
  return { guard: nobodyElseActsGuard.name, ...result };
}
