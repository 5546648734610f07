import { AppVerdict, shellCommand, wholeSeconds } from '../../../common';
import { ConsulFinding } from '../../consul/assessConsul';
import { leaderFacts } from '../../consul/evidence';
import { isAccessDenied } from '../../consul/probeAccess';
import { hasHiddenLog } from '../../consul/serverView';
import { AssessContext } from '../../context';
import { seenSince, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { isGenerationObserved } from '../../identityState';
import { nextStep, operatorStep } from '../../nextStep';
import {
  describeRolloutDanger,
  failsWithNewestTemplate,
  replacesUnavailable,
  UNREADY_IS_REPLACED,
} from '../../rollout/replacement';
import { THRESHOLDS } from '../../thresholds';
import { AppCase, AppCheck } from '../AppCheck';
import { isForming } from '../consul/formation';

const OBSERVED_GENERATION = 'status.observedGeneration';

/**
 * Since when the controller has not observed the latest generation. An earlier
 * rollout has the same reason code, so the evidence distinguishes the two.
 */
function unobservedSince({ inputs }: AssessContext): string {
  const before = inputs.previous?.verdict;
  const wasUnobserved = before?.evidence?.some(
    ({ field }) => field === OBSERVED_GENERATION,
  );
  return (wasUnobserved && before?.since) || wholeSeconds(inputs.now);
}

function unobservedChange(context: AssessContext): AppVerdict {
  const { namespace, name, generation, status } = context.set;
  const since = unobservedSince(context);
  const isStuck = (timeSince(context, since) ?? 0) > THRESHOLDS.pending;
  return {
    state: isStuck ? 'needs-person' : 'healing',
    reason: isStuck ? 'RolloutStuck' : 'RollingUpdate',
    since,
    sentence:
      'The controller has not observed the latest StatefulSet change yet.',
    next: isStuck
      ? operatorStep(
          "Check the StatefulSet's events, and that kube-controller-manager is running.",
          shellCommand`kubectl -n ${namespace} describe statefulset ${name}`,
        )
      : nextStep(
          'This takes seconds if kube-controller-manager is running.',
          since,
        ),
    evidence: [
      evidence(
        `StatefulSet/${name}`,
        OBSERVED_GENERATION,
        `${status.observedGeneration} of ${generation}`,
      ),
    ],
  };
}

/** A rollout is in progress, or the controller has not observed a change. */
export const checkRollout: AppCheck = {
  modes: ['RolloutStuck', 'RollingUpdate'],
  check({ context, rollout }) {
    if (!isGenerationObserved(context.set)) return unobservedChange(context);
    if (!rollout.moving || !rollout.sentence) return undefined;
    const { name, status } = context.set;
    const early = replacesUnavailable(context.set)
      ? ` ${UNREADY_IS_REPLACED}`
      : '';
    return {
      state: 'healing',
      reason: 'RollingUpdate',
      sentence: rollout.sentence,
      next: nextStep(
        `The next pod is replaced once all others are ready.${early}`,
        seenSince(context, ['RollingUpdate']),
      ),
      evidence: [
        evidence(
          `StatefulSet/${name}`,
          'status.updateRevision',
          status.updateRevision ?? '',
        ),
      ],
    };
  },
};

/** A stuck rollout endangers the other pods whichever fault the status names, so every status says that. */
export function withRolloutDanger(
  { context, identities }: AppCase,
  verdict: AppVerdict,
): AppVerdict {
  const failed = identities.find((it, index) =>
    failsWithNewestTemplate(context, context.slots[index], it.verdict),
  );
  const danger = failed && describeRolloutDanger(context);
  if (!danger || verdict.state !== 'needs-person') return verdict;
  const isOwn =
    verdict.reason === failed.verdict.mode || verdict.reason === 'QuorumAway';
  const next = isOwn ? failed.verdict.next : verdict.next;
  return next?.sentence.includes(danger)
    ? { ...verdict, next }
    : { ...verdict, next, sentence: `${verdict.sentence} ${danger}` };
}

/** Whether fewer voters responded directly than an election needs. */
function hasTooFewResponses(consul: ConsulFinding): boolean {
  const answered = [...consul.voters.keys()].filter(entry =>
    consul.views.some(view => view.slot === entry.slot),
  );
  return answered.length < (consul.quorum.needed ?? 0);
}

/** Describes a change whose effect is not known yet. */
function whatChanges(item: AppCase, consul: ConsulFinding) {
  const { identities } = item;
  if (isForming(item)) return undefined;
  const isMoving = identities.some(
    ({ verdict }) => verdict.mode === 'Changing' || verdict.state === 'healing',
  );
  if (consul.quorumLost) return 'servers have stopped';
  if (consul.quorum.canLose === undefined) {
    if (isAccessDenied(item.context)) return undefined;
    // Without a record, waiting does not reveal the voters.
    if (consul.voters.size === 0 && consul.views.some(hasHiddenLog))
      return undefined;
    const hasNoLeader = consul.views.some(({ probe }) => probe.leader === '');
    return isMoving || hasNoLeader ? 'servers are not responding' : undefined;
  }
  return !consul.leader.entry && hasTooFewResponses(consul)
    ? 'the leader is unavailable'
    : undefined;
}

/**
 * The leader that each server reports, or the replicas' evidence if no server
 * responded.
 */
function evidenceOf({ identities }: AppCase, { views }: ConsulFinding) {
  return views.length > 0
    ? leaderFacts(views)
    : identities.flatMap(({ verdict }) => verdict.evidence).slice(0, 3);
}

/**
 * Something has just changed, and the probe results predate it. This status is
 * time-limited: a lasting condition gets another reason.
 */
export const checkChanging: AppCheck = {
  modes: ['Changing'],
  check(item) {
    const { context, consul } = item;
    const what = consul && whatChanges(item, consul);
    if (!what) return undefined;
    const since = seenSince(context, ['Changing']);
    if ((timeSince(context, since) ?? 0) > THRESHOLDS.silence) return undefined;
    return {
      state: 'unknown',
      reason: 'Changing',
      sentence: `Status is changing: ${what}. The effect is not known yet.`,
      next: nextStep(
        'The servers are polled every second.',
        since,
        THRESHOLDS.silence,
      ),
      evidence: evidenceOf(item, consul),
    };
  },
};
