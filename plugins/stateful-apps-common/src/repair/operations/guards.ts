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

/**
 * Runs a command that shows cluster-wide state on one of the Consul servers.
 *
 * @internal
 */
export function listServersCommand(
  { servers, context: { set } }: OperationCase,
  command: string,
): string {
  const first = servers[0]?.name ?? `${set.name}-${set.startOrdinal}`;
  return execCommand(set, first, command);
}

/** Whether the app recovers automatically and loses no data. */
function isTolerated(
  { view }: OperationCase,
  { outcome, steps, notKnown }: Forecast,
  isScaleDown: boolean,
): boolean {
  if (steps.some(({ blockers }) => blockers.length > 0)) return false;
  if (outcome === 'reduced') return isScaleDown;
  // For kind `other`, the app's own behavior is always unknown, so known pods
  // and volumes are enough.
  if (outcome === 'unknown') {
    return view.kind === 'other' && notKnown.length === 0;
  }
  return outcome === 'continues' || outcome === 'interrupted';
}

/**
 * Describes a temporary loss of the current quorum, if there would be one. A
 * single server has no quorum to keep.
 */
function temporaryQuorumLoss(
  { view }: OperationCase,
  { steps }: Forecast,
): string | undefined {
  if (!view.quorum?.leader || view.quorum.voters === 1) return undefined;
  const lost = steps.find(
    ({ quorum }) => (quorum?.aliveVoters ?? 0) < (quorum?.needed ?? 0),
  );
  return lost && `Quorum would be lost temporarily. ${lost.quorum?.sentence}`;
}

function describeOutcome(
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
 * Checks the forecast, assuming the worst case for everything unknown.
 *
 * @param isScaleDown - Whether the request is for fewer pods.
 *
 * @internal
 */
export function forecastAllowsGuard(
  subject: OperationCase,
  question: ForecastQuestion,
  isScaleDown = false,
): GuardResult {
  const atWorst = runQuestion(subject, question, false);
  const lost = temporaryQuorumLoss(subject, atWorst);
  const passes = isTolerated(subject, atWorst, isScaleDown) && !lost;
  const { outcome, sentence, steps } = passes
    ? atWorst
    : answerQuestion(subject, question);
  const refusal = outcome === 'unknown' ? 'unknown' : 'fail';
  return {
    guard: 'QuorumKept',
    outcome: passes ? 'pass' : refusal,
    sentence: describeOutcome(outcome, sentence, passes, lost),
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

/**
 * Changing Raft or copying its data requires a leader with a quorum.
 *
 * @internal
 */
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
 * The `NobodyElseActs` precheck for a maintenance operation.
 *
 * @param changes - With `set`, a GitOps sync would revert the change. With
 * `rollout`, the same applies, but a rollout in progress is expected.
 *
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
