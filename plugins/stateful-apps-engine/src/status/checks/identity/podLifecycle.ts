import {
  EventFacts,
  listNames,
  NextStep,
  PodFacts,
  shellCommand,
} from '../../../common';
import { AssessContext } from '../../context';
import { seenSince, timeSince } from '../../contextQueries';
import { eventEvidence, evidence } from '../../evidence';
import { nextStep, operatorStep } from '../../nextStep';
import {
  describeStopping,
  hookedContainers,
} from '../../rollout/describeStopping';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { returnMode } from '../consul/memberFailureModes';
import { deletionRequestedAt } from '../consul/memberState';
import { IdentityCheck } from '../IdentityCheck';

/** The controller's latest event for this pod, if it is `FailedCreate`. */
export function failedCreate(
  context: AssessContext,
  name: string,
): EventFacts | undefined {
  const { events } = context.inputs;
  for (let index = events.length - 1; index >= 0; index -= 1) {
    const event = events[index];
    if (event.involved.kind !== 'StatefulSet') continue;
    if (!event.message.includes(` ${name} `)) continue;
    if (event.reason === 'SuccessfulCreate') return undefined;
    // Transient: the old PVC is deleted first, then recreated with the new pod.
    if (event.message.endsWith(' is being deleted')) return undefined;
    if (event.reason === 'FailedCreate') return event;
  }
  return undefined;
}

/** The reason while a new pod is due immediately. */
const REASON = 'PodMissing';

/** The controller creates no pod while a finalizer holds its deleted PVC. */
const checkHeldClaim: IdentityCheck = item => {
  const { context, slot } = item;
  const claim = context.set.claimTemplates
    .map(it => context.claims.get(`${it.name}-${slot.name}`))
    .find(it => it?.deletionTimestamp && it.finalizers);
  if (!claim) return undefined;
  const { name, namespace, deletionTimestamp, finalizers = [] } = claim;
  const isOverdue =
    (timeSince(context, deletionTimestamp) ?? 0) > THRESHOLDS.pending;
  return {
    state: isOverdue ? 'needs-person' : 'healing',
    mode: isOverdue ? 'VolumeTerminating' : returnMode(item),
    reason: 'ClaimTerminating',
    sentence: `No pod is created while PVC ${name} is Terminating. The finalizer ${listNames(finalizers)} holds it.`,
    next: isOverdue
      ? operatorStep(
          "Check what the finalizer's owner waits for. Removing the finalizer deletes the PVC.",
          shellCommand`kubectl -n ${namespace} describe pvc ${name}`,
        )
      : nextStep('The pod is created once the PVC is gone.'),
    evidence: [
      evidence(
        `PersistentVolumeClaim/${name}`,
        'metadata.finalizers',
        finalizers.join(', '),
      ),
    ],
  };
};

/** A replica without a pod. */
export const checkMissing: IdentityCheck = item => {
  const { context, slot, view } = item;
  if (slot.pod) return undefined;
  const failure = failedCreate(context, slot.name);
  if (failure) {
    return {
      state: 'needs-person',
      mode: 'PodNotCreated',
      reason: 'FailedCreate',
      sentence: `The pod cannot be created: ${failure.message}`,
      next: operatorStep(
        'Fix the reported error. The StatefulSet retries automatically.',
      ),
      evidence: [eventEvidence(failure)],
    };
  }
  const facts = [evidence(`Pod/${slot.name}`, 'metadata.name', 'not found')];
  if (view.waitsFor) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'OrderedReady',
      sentence: `No pod yet; waiting for ${view.waitsFor}.`,
      next: nextStep('The pod is created after that.'),
      evidence: facts,
    };
  }
  const held = checkHeldClaim(item);
  if (held) return held;
  const since = seenSince(context, [REASON], slot.ordinal);
  if ((timeSince(context, since) ?? 0) > THRESHOLDS.pending) {
    const { namespace, name } = context.set;
    return {
      state: 'needs-person',
      mode: 'PodNotCreated',
      reason: REASON,
      sentence:
        'The pod is missing, and the StatefulSet controller is not creating it.',
      next: operatorStep(
        "Check the StatefulSet's events, and that kube-controller-manager is running.",
        shellCommand`kubectl -n ${namespace} describe statefulset ${name}`,
      ),
      evidence: facts,
    };
  }
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: REASON,
    sentence: 'The pod is missing; the StatefulSet is creating a new one.',
    next: nextStep('The new pod starts.', since, EXPECTED_DURATIONS.podStart),
    evidence: facts,
  };
};

function endOf(pod: PodFacts | undefined): NextStep {
  const { deletionTimestamp, deletionGracePeriodSeconds: grace = 0 } =
    pod ?? {};
  return deletionTimestamp
    ? nextStep(
        'The pod terminates and is not replaced.',
        deletionRequestedAt(deletionTimestamp, grace),
        grace * 1000,
      )
    : nextStep('The StatefulSet deletes the pod when its turn comes.');
}

/**
 * A pod outside the StatefulSet's ordinal range, which the controller removes.
 */
export const checkCondemned: IdentityCheck = ({ context, slot, view }) => {
  if (slot.role !== 'condemned') return undefined;
  const { replicas } = context.set;
  const waits = view.waitsFor ? `; waiting for ${view.waitsFor}` : '';
  const wanted = replicas === 1 ? '1 replica' : `${replicas} replicas`;
  return {
    state: 'healing',
    mode: 'Scaling',
    reason: 'Condemned',
    sentence: `Being removed: the StatefulSet is scaled to ${wanted}${waits}.`,
    next: endOf(slot.pod),
    evidence: [
      evidence(`StatefulSet/${context.set.name}`, 'spec.replicas', replicas),
    ],
  };
};

/** A pod that is being deleted. */
export const checkTerminating: IdentityCheck = item => {
  const { pod } = item.slot;
  if (!pod?.deletionTimestamp) return undefined;
  const { deletionTimestamp, deletionGracePeriodSeconds: grace } = pod;
  const isLong =
    (grace ?? 0) * 1000 > THRESHOLDS.pending &&
    hookedContainers(pod).length > 0;
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: 'Terminating',
    sentence: isLong
      ? describeStopping([pod], item.context.inputs.now)
      : 'The pod is terminating and will be replaced.',
    next: nextStep(
      'The old pod terminates, then a new one starts.',
      deletionRequestedAt(deletionTimestamp, grace),
      (grace ?? 0) * 1000 + EXPECTED_DURATIONS.podStart,
    ),
    evidence: [
      evidence(
        `Pod/${pod.name}`,
        'metadata.deletionTimestamp',
        deletionTimestamp,
      ),
    ],
  };
};

/**
 * A pod that is stuck in Terminating. A scaled-down pod counts too, because it
 * also blocks rollouts.
 */
export const checkOverdue: IdentityCheck = ({ context, slot }) => {
  const { pod, role } = slot;
  const overdue = timeSince(context, pod?.deletionTimestamp) ?? 0;
  if (!pod || overdue <= THRESHOLDS.terminating) return undefined;
  return {
    state: 'needs-person',
    mode: 'TerminatingStuck',
    reason: 'TerminatingStuck',
    sentence:
      role === 'condemned'
        ? 'The replica was scaled down, but its pod is stuck in Terminating.'
        : 'The old pod is stuck in Terminating, which blocks its replacement.',
    next: operatorStep(
      "Check the pod's finalizers and its node.",
      shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
    ),
    evidence: [
      evidence(
        `Pod/${pod.name}`,
        'metadata.deletionTimestamp',
        pod.deletionTimestamp,
      ),
    ],
  };
};
