import {
  Forecast,
  ForecastQuestion,
  GuardResult,
  isPolicyDenial,
  listNames,
} from '../../../common';
import { answerQuestion, runQuestion } from '../../../forecast/forecast';
import {
  createForecastCase,
  ForecastCase,
} from '../../../forecast/ForecastCase';
import { whatIsChecked } from '../../../status/checked';
import { isLive } from '../../../status/contextQueries';
import { evidence } from '../../../status/evidence';
import { problemsWith } from '../../../status/members/memberData';
import { admits } from '../../../status/placement/placement';
import { isDataInferred } from '../../../status/volumes/volumeViews';
import { OperationCase } from '../../facts/OperationCase';
import { volumesClearedWith, withoutDoubtfulLosses } from '../clearedVolumes';
import { Finding, isUp, Round, setAtRevision } from '../Round';
import { listServersCommand } from './commonGuards';
import { emptiedReplicas } from './copies';
import { refuseEarlyRollout } from './earlyRollout';
import {
  describeObstacles,
  describePassed,
  wayForward,
} from './forecastWording';
import {
  refuseBlockedStop,
  refuseByMembers,
  refuseUnconfirmedMajority,
  risksMajority,
} from './members';

/** Whether the app recovers automatically and loses no data. */
function isTolerated(
  { context }: ForecastCase,
  { outcome, steps, notKnown }: Forecast,
  isScaleDown: boolean,
): boolean {
  if (steps.some(({ blockers }) => blockers.length > 0)) return false;
  if (outcome === 'reduced') return isScaleDown;
  // What is in doubt about an unknown app becomes a risk of the plan.
  if (isDataInferred(context.set))
    return (
      outcome !== 'data-lost' &&
      outcome !== 'quorum-lost' &&
      notKnown.length === 0
    );
  return outcome === 'continues' || outcome === 'interrupted';
}

/**
 * Describes a temporary loss of the current quorum, if there would be one. A
 * single server has no quorum to keep. Two cannot keep it either, and an optional
 * provider must not take away their restart.
 */
function temporaryQuorumLoss(
  { view, members }: ForecastCase,
  { steps }: Forecast,
): string | undefined {
  if (!view.quorum?.leader || view.quorum.voters === 1) return undefined;
  if (view.quorum.voters === 2 && members?.provider.isOptional)
    return undefined;
  const lost = steps.find(
    ({ quorum }) => (quorum?.aliveVoters ?? 0) < (quorum?.needed ?? 0),
  );
  return lost && `Quorum would be lost temporarily. ${lost.quorum?.sentence}`;
}

/** One round's forecast cannot promise uninterrupted writes: another round may stop the leader. */
function describeQuorumKept(
  { consul }: ForecastCase,
  { outcome, steps }: Forecast,
): string | undefined {
  if (!consul || outcome !== 'continues') return undefined;
  const tolerance = steps.at(-1)?.quorum?.sentence ?? '';
  return `Consul keeps its quorum. ${tolerance}`.trim();
}

/** While a server joins, a forecast's outage and its fix describe a state that soon ends. */
function waitForJoining(
  { consul, view }: ForecastCase,
  { outcome, steps }: Forecast,
): string | undefined {
  const pending = view.identities.filter(it => it.state !== 'healthy');
  const isJoining =
    consul?.quorum.leader &&
    pending.length > 0 &&
    pending.every(it => it.state === 'healing' && it.role === 'replica');
  const isLasting =
    outcome === 'data-lost' || steps.some(it => it.blockers.length > 0);
  if (!isJoining || isLasting) return undefined;
  const names = listNames(pending.map(it => it.name));
  return `This could cost the quorum now. Wait for ${names} to join the cluster and vote, then try again.`;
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
  const answer = passes ? atWorst : answerQuestion(subject, question);
  const { outcome, sentence, steps } = answer;
  const isUncounted =
    !subject.members &&
    (isDataInferred(subject.context.set) || subject.view.kind === 'other');
  const fix = !passes && wayForward(subject, answer, isScaleDown);
  const summary = (isUncounted && describeObstacles(answer)) || sentence;
  const cause = !passes && steps.flatMap(it => it.blockers)[0]?.sentence;
  const refusal = outcome === 'unknown' ? 'unknown' : 'fail';
  return {
    guard: 'QuorumKept',
    outcome: passes ? 'pass' : refusal,
    sentence:
      (passes && isUncounted && describePassed(subject, question)) ||
      (passes && describeQuorumKept(subject, answer)) ||
      (!passes && waitForJoining(subject, answer)) ||
      (outcome === 'interrupted' && lost) ||
      [summary, cause && !summary.includes(cause) && cause, fix]
        .filter(Boolean)
        .join(' '),
    evidence: steps.map((step, index) =>
      evidence(
        `StatefulSet/${subject.view.ref.name}`,
        `what if: ${question.type}, step ${index + 1}`,
        step.sentence,
      ),
    ),
  };
}

/** The app as the round's new pods find it: rescued PVCs stay, deleted PVCs pin no pod to a node, and a rollback has restored its template. */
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
  const set = {
    ...setAtRevision(rescued.context, round.revision),
    // The plan replaces these pods itself, so the controller takes none out of turn.
    ...(round.revision &&
      !round.isRolling && { updateStrategy: 'OnDelete' as const }),
  };
  // The risk `NoNodeFits` covers a round that only adds pods, because an autoscaler adds a node only for a Pending pod.
  const assumesNode = round.stopped.length === 0 ? 'always' : 'unless-excluded';
  return {
    ...rescued,
    assumesNode,
    // `CanStart` judges the template, which the plan may change.
    failedUpdates: [],
    context: { ...rescued.context, set, claims },
  };
}

/**
 * Whether a restore brings a replica back or takes it to another node. A forecast
 * would keep it on its old volume, so it applies only if data outside PVCs is at stake.
 */
function movesReplicas(app: ForecastCase, { stopped }: Round): boolean {
  const up = stopped.filter(slot => isUp(app, slot));
  const staying = up.filter(({ pod }) => {
    const node = app.context.nodes.get(pod?.nodeName ?? '');
    return node && admits(node, pod?.tolerations);
  });
  return (
    staying.length < stopped.length &&
    !volumesClearedWith(app, up).some(it => it.holdsData)
  );
}

/** The plan's own dry run decides what a policy's rejection means, and makes it a risk. */
function withoutEarlierDenial(subject: ForecastCase): ForecastCase {
  const { context } = subject;
  if (!isPolicyDenial(context.inputs.recovery?.podRejection ?? ''))
    return subject;
  const inputs = { ...context.inputs, recovery: undefined };
  return { ...subject, context: { ...context, inputs } };
}

/**
 * Passes the scale-up that empty servers wait for. They have no Raft
 * configuration to forecast, and neither a quorum nor data to lose.
 */
function bootstrapGuard(
  app: ForecastCase,
  replicas: number,
): GuardResult | undefined {
  const { context, consul, view } = app;
  const { reason, next } = view.verdict;
  // The status asks for it only if no leftover PVC or outside server can bring other data.
  const isAskedFor =
    reason === 'BootstrapExpectUnmet' &&
    next?.requests?.some(it => 'replicas' in it && it.replicas === replicas);
  const isAllKnown =
    consul?.views.length === context.slots.length &&
    (context.set.claimTemplates.length === 0 ||
      isLive(context, 'persistentvolumeclaims'));
  if (!isAskedFor || !isAllKnown || context.inputs.recovery?.podRejection)
    return undefined;
  const { steps } = runQuestion(app, { type: 'scale', replicas }, false);
  if (steps.some(it => it.blockers.length > 0)) return undefined;
  return {
    guard: 'QuorumKept',
    outcome: 'pass',
    sentence: `All servers are empty, so there is no quorum to lose. They form a cluster once ${replicas} are running.`,
    evidence: view.verdict.evidence,
  };
}

function checkRound(
  subject: OperationCase,
  round: Round,
): GuardResult | undefined {
  const { stopped, replicas, isForced, isRolling, revision } = round;
  const current = withoutDoubtfulLosses(
    withoutEarlierDenial(withClaimsOf(subject, round)),
    round,
  );
  const app = risksMajority(current, round)
    ? current
    : { ...current, members: undefined };
  if (replicas !== undefined) {
    const question = { type: 'scale', replicas } as const;
    const guard =
      (stopped.length === 0 && bootstrapGuard(app, replicas)) ||
      forecastGuard(app, question);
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
  if (round.isRestore && movesReplicas(app, round)) return undefined;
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
 */
export function checkMajority(
  subject: OperationCase,
  rounds: readonly Round[],
): Finding {
  const results = rounds.flatMap(round => checkRound(subject, round) ?? []);
  const guard =
    refuseEarlyRollout(subject, rounds) ??
    rounds.map(it => refuseBlockedStop(subject, it)).find(Boolean) ??
    results.find(it => it.outcome !== 'pass') ??
    rounds.map(it => refuseUnconfirmedMajority(subject, it)).find(Boolean) ??
    results.at(0);
  if (!guard) return {};
  const { context, consul } = subject;
  const command = listServersCommand(
    subject,
    'consul operator raft list-peers',
  );
  return {
    guard: consul ? { ...guard, command } : guard,
    notChecked:
      whatIsChecked(context) === 'pods' && !subject.members
        ? ['How the app itself reacts: only its pods and volumes are checked.']
        : problemsWith(subject.members, 'unchecked')
            .slice(0, 1)
            .map(it => it.message),
  };
}
