import { evidence } from '../../assess/checks/check';
import { answerQuestion, runQuestion } from '../../forecast/forecast';
import { createForecastCase, ForecastCase } from '../../forecast/ForecastCase';
import { Forecast, ForecastQuestion, GuardResult } from '../../model';
import { listServersCommand } from '../operations/guards';
import { OperationCase } from '../operations/OperationCase';
import { emptiedReplicas } from './copies';
import {
  refuseByMembers,
  refuseUnconfirmedMajority,
  risksMajority,
} from './members';
import { Finding, isUp, Round } from './Round';

/** Whether the app recovers automatically and loses no data. */
function isTolerated(
  { view, members }: ForecastCase,
  { outcome, steps, notKnown }: Forecast,
  isScaleDown: boolean,
): boolean {
  if (steps.some(({ blockers }) => blockers.length > 0)) return false;
  if (outcome === 'reduced') return isScaleDown;
  // For kind `other` without a provider, the app's own behavior is always
  // unknown, so known pods and volumes are enough.
  if (outcome === 'unknown') {
    return view.kind === 'other' && !members && notKnown.length === 0;
  }
  return outcome === 'continues' || outcome === 'interrupted';
}

/**
 * Describes a temporary loss of the current quorum, if there would be one. A
 * single server has no quorum to keep.
 */
function temporaryQuorumLoss(
  { view }: ForecastCase,
  { steps }: Forecast,
): string | undefined {
  if (!view.quorum?.leader || view.quorum.voters === 1) return undefined;
  const lost = steps.find(
    ({ quorum }) => (quorum?.aliveVoters ?? 0) < (quorum?.needed ?? 0),
  );
  return lost && `Quorum would be lost temporarily. ${lost.quorum?.sentence}`;
}

const UNKNOWN_MAJORITY =
  'It is unknown whether the app needs a majority of its replicas. If it does, remove its members with its own tools first, or it may stop accepting writes.';

function describeUnknownApp(
  { view }: ForecastCase,
  question: ForecastQuestion,
): string {
  if (question.type !== 'scale') {
    return 'The pods are recreated with their volumes. It is unknown how the app itself tolerates that.';
  }
  if (question.replicas > view.set.replicas) {
    return 'The new pods can be scheduled. It is unknown how the app itself adds them.';
  }
  const kept = 'The remaining pods keep running, and the PVCs are kept.';
  return view.quorum ? kept : `${kept} ${UNKNOWN_MAJORITY}`;
}

/** Checks the forecast, assuming the worst case for everything unknown. */
function forecastGuard(
  subject: ForecastCase,
  question: ForecastQuestion,
): GuardResult {
  const refused = refuseByMembers(subject);
  if (refused) return refused;
  const isScaleDown =
    question.type === 'scale' && question.replicas < subject.view.set.replicas;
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
    sentence:
      (passes &&
        outcome === 'unknown' &&
        describeUnknownApp(subject, question)) ||
      (outcome === 'interrupted' && lost) ||
      sentence,
    evidence: steps.map((step, index) =>
      evidence(
        `StatefulSet/${subject.view.ref.name}`,
        `what if: ${question.type}, step ${index + 1}`,
        step.sentence,
      ),
    ),
  };
}

/** The app as the round's new pods find it: rescued PVCs stay, and deleted PVCs pin no pod to a node. */
function withClaimsOf(subject: ForecastCase, round: Round): ForecastCase {
  const { inputs } = subject.context;
  const rescued =
    round.keptClaims.length === 0
      ? subject
      : createForecastCase({
          ...inputs,
          claims: inputs.claims.map(claim =>
            round.keptClaims.includes(claim.name)
              ? { ...claim, phase: 'Bound', deletionTimestamp: undefined }
              : claim,
          ),
        });
  const claims = new Map(rescued.context.claims);
  for (const name of round.deletedClaims) claims.delete(name);
  return { ...rescued, context: { ...rescued.context, claims } };
}

function checkRound(
  subject: OperationCase,
  round: Round,
): GuardResult | undefined {
  const { stopped, replicas, isForced, isRolling, revision } = round;
  const current = withClaimsOf(subject, round);
  const app = risksMajority(current, round)
    ? current
    : { ...current, members: undefined };
  if (replicas !== undefined) {
    const question = { type: 'scale', replicas } as const;
    const guard = forecastGuard(app, question);
    // Only the members show that a removed replica's data has another copy.
    const isRetried =
      guard.outcome !== 'pass' &&
      current.members &&
      !app.members &&
      stopped.length > 0;
    return isRetried ? forecastGuard(current, question) : guard;
  }
  if (stopped.length === 0 || isForced) return undefined;
  if (isRolling && !revision) return forecastGuard(app, { type: 'roll-out' });
  // `OthersHaveData` and `DataKept` judge the loss of a PVC, and a replica that
  // is down has nothing else to lose.
  const emptied = emptiedReplicas(subject, round);
  const isFree = stopped.every(
    slot => emptied.includes(slot) && !isUp(subject, slot),
  );
  if (isFree && !app.members) return undefined;
  const ordinals = stopped.map(({ ordinal }) => ordinal);
  const atOnce = forecastGuard(app, { type: 'delete-pods', ordinals });
  // A rollback replaces only some pods. If they cannot all stop at once, a
  // rolling update may still pass.
  return isRolling && atOnce.outcome !== 'pass'
    ? forecastGuard(app, { type: 'roll-out' })
    : atOnce;
}

/**
 * Checks that each round keeps the quorum and the data, and that its new pods
 * can be scheduled.
 *
 * @internal
 */
export function checkMajority(
  subject: OperationCase,
  rounds: readonly Round[],
): Finding {
  const results = rounds.flatMap(round => checkRound(subject, round) ?? []);
  const guard =
    results.find(it => it.outcome !== 'pass') ??
    rounds.map(it => refuseUnconfirmedMajority(subject, it)).find(Boolean) ??
    results.at(0);
  if (!guard) return {};
  const { view, consul } = subject;
  const shrinks = rounds.some(
    ({ replicas = 0, stopped }) =>
      replicas > 0 && stopped.some(({ pod }) => pod),
  );
  const command = listServersCommand(
    subject,
    'consul operator raft list-peers',
  );
  return {
    guard: consul ? { ...guard, command } : guard,
    notChecked:
      shrinks && view.kind === 'other' && !view.quorum
        ? ['Whether the app needs a majority of its replicas.']
        : [],
  };
}
