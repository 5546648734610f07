import { ANNOTATION_PORT, FailureMode, NextStep } from '../../../common';
import { seenSince, timeSince } from '../../contextQueries';
import { isReady } from '../../identityState';
import { reportFacts } from '../../members/evidence';
import { MemberState } from '../../members/memberStates';
import {
  accessStep,
  logsCommand,
  nextStep,
  operatorStep,
} from '../../nextStep';
import { recallMemory } from '../../observed/memberMemory';
import { THRESHOLDS } from '../../thresholds';
import { answerStep, returnMode } from '../consul/memberFailureModes';
import { isStarting } from '../consul/memberState';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';
import { ReplicaReason } from '../ReplicaReason';

type Finding = Omit<IdentityVerdict, 'evidence'>;

/** The reason of a replica whose member knows no leader. */
export const WITHOUT_LEADER = 'WithoutLeader';

function logsStep({ context, slot }: IdentityCase, more = ''): NextStep {
  return operatorStep(
    `Check the log of ${slot.name}. ${more}`.trim(),
    logsCommand(context, slot.name),
  );
}

function unknownMember(item: IdentityCase, state: MemberState): Finding {
  const { context, slot, members } = item;
  const { error, accessProblem, accessHint } = members?.provider ?? {};
  const why = state.view.error ?? 'Its report is incomplete.';
  const finding = (mode: FailureMode, next?: NextStep): Finding => ({
    state: 'unknown',
    mode,
    reason: 'MemberUnknown',
    sentence: `The member's health is unknown. ${why}`,
    ...(next && { next }),
  });
  if (error) return finding('MemberUnknown');
  if (state.isBlocked) {
    const isRbac = !accessProblem && context.inputs.probingOff;
    const next =
      accessHint && !isRbac ? operatorStep(accessHint) : accessStep();
    return finding('AccessPrevented', next);
  }
  if (isStarting(item)) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'Starting',
      sentence: 'The member has just started and has not responded yet.',
      next: answerStep(item),
    };
  }
  if (!slot.pod || !context.inputs.reports?.has(slot.pod.uid)) {
    return finding('StillLoading');
  }
  const hint = `If the member works, check that the API server can reach port ${context.set.app.endpoint?.port} of the pod, or set the annotation ${ANNOTATION_PORT}. ${accessHint ?? ''}`;
  return finding('MemberUnknown', logsStep(item, state.report ? '' : hint));
}

/** A condition that usually ends by itself, and requires an operator after `limitMs`. */
function transient(
  item: IdentityCase,
  reason: ReplicaReason,
  sentence: string,
  limitMs: number,
  fix?: string,
): Finding {
  const since = seenSince(item.context, [reason], item.slot.ordinal);
  return (timeSince(item.context, since) ?? 0) > limitMs
    ? {
        ...{ state: 'needs-person', mode: 'MemberFailed', reason, sentence },
        next: fix ? operatorStep(fix) : logsStep(item),
      }
    : {
        ...{ state: 'healing', mode: returnMode(item), reason, sentence },
        next: nextStep('Waiting for the member to recover.', since),
      };
}

/** The effects of problems that usually end by themselves, with their reasons and limits. */
const DATA_FAULTS = [
  ['writes-fail', 'WritesFailing', THRESHOLDS.noLeader],
  ['catching-up', 'CatchingUp', THRESHOLDS.notReady],
] as const;

function findProblem(
  item: IdentityCase,
  state: MemberState,
): Finding | undefined {
  const { report, view } = state;
  const { memberFailed, notReady } = THRESHOLDS;
  if (!report) return unknownMember(item, state);
  if (item.members?.membership?.strangers.includes(state)) {
    const sentence = `The other members do not list its ID, ${report.id}.`;
    return transient(item, 'NotAMember', sentence, memberFailed);
  }
  if (view.isBehind) {
    const sentence = `The member is about ${view.lag} log entries behind the leader.`;
    return transient(item, 'CatchingUp', sentence, notReady);
  }
  for (const [effect, reason, limitMs] of DATA_FAULTS) {
    const { message, fix } =
      report.problems.find(it => it.effect === effect) ?? {};
    if (message) return transient(item, reason, message, limitMs, fix);
  }
  const { dataFault } = recallMemory(item.context.inputs, state.slot);
  const unchecked = report.problems.find(it => it.effect === 'unchecked');
  if (dataFault && unchecked) {
    return {
      state: 'unknown',
      mode: 'MemberUnknown',
      reason: 'MemberUnknown',
      sentence: `It is unknown whether this fault has ended: ${dataFault} ${unchecked.message}`,
      next: operatorStep("Check the data with the app's own tools."),
    };
  }
  if (report.serving === false) {
    const causes = report.problems.map(({ message }) => message);
    const sentence = ["The member's health check fails.", ...causes].join(' ');
    return transient(item, 'NotServing', sentence, memberFailed);
  }
  return state.isAvailable && report.serving
    ? undefined
    : unknownMember(item, state);
}

function findCause(
  item: IdentityCase,
  { view, slot, isAvailable }: MemberState,
): Finding | undefined {
  const critical = view.problems?.filter(it => it.severity === 'critical');
  if (critical?.length) {
    const fix = critical.flatMap(problem => problem.fix ?? []).join(' ');
    return {
      state: 'needs-person',
      mode: 'MemberFailed',
      reason: 'MemberFailed',
      sentence: critical.map(({ message }) => message).join(' '),
      next: fix ? operatorStep(fix) : logsStep(item),
    };
  }
  if (view.role === 'learner' && isAvailable && !isReady(slot.pod!)) {
    const sentence =
      'The member is a learner that has caught up, but its pod is not ready.';
    const finding = transient(
      item,
      'UnreadyLearner',
      sentence,
      THRESHOLDS.memberFailed,
    );
    const next = operatorStep(
      'Promote it to a voter: a readiness probe may fail for learners.',
    );
    return finding.state === 'healing' ? finding : { ...finding, next };
  }
  if (view.hasLeader !== false) return undefined;
  // A new cluster has no leader until enough of its pods have started.
  const isNew = returnMode(item) === 'Forming';
  const limitMs = isNew ? THRESHOLDS.notInRaft : THRESHOLDS.noLeader;
  const sentence = 'The member has no leader.';
  const finding = transient(item, WITHOUT_LEADER, sentence, limitMs);
  const isElection =
    finding.state === 'healing' && !isNew && !item.members?.leaders.length;
  return isElection ? { ...finding, mode: 'Electing' } : finding;
}

function checkWith(find: typeof findCause): IdentityCheck {
  return item => {
    const state = item.members?.states.find(({ slot }) => slot === item.slot);
    const finding = state && find(item, state);
    return finding && { ...finding, evidence: reportFacts([state]) };
  };
}

/** What a member reports that explains an unready pod, so it is checked before readiness. */
export const checkMemberProblems: IdentityCheck = checkWith(findCause);

/** The rest of a member's report, in an app that has a provider. */
export const checkMemberReport: IdentityCheck = checkWith(findProblem);
