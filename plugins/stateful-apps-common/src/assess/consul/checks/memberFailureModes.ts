import { shellCommand } from '../../../lib/shell';
import { FailureMode, NextStep, PodFacts } from '../../../model';
import { IdentityCase } from '../../checks/identity/IdentityCheck';
import {
  accessStep,
  nextStep,
  operatorStep,
  unreachableStep,
} from '../../checks/nextStep';
import { serverContainer, timeSince } from '../../contextQueries';
import { isReady } from '../../identityState';
import { isProbeBlocked } from '../../probeAccess';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { failedLeave, isMissed } from './memberState';

/** Whether a pod that is not ready was ready before: its condition has changed since its containers run. */
function wasReady(pod: PodFacts): boolean {
  const ready = pod.conditions.find(({ type }) => type === 'Ready');
  const changed = Date.parse(ready?.lastTransitionTime ?? '');
  return pod.containers.every(
    ({ startedAt, init }) => init || changed > Date.parse(startedAt ?? ''),
  );
}

/** By now a first server would be whole. */
function hasRunLong({ context, slot }: IdentityCase): boolean {
  const { startedAt } = serverContainer(context, slot) ?? {};
  return (
    (timeSince(context, startedAt) ?? 0) > 2 * EXPECTED_DURATIONS.joinAfterLoss
  );
}

/** Whether the identity is on its way up for the first time, for all that is remembered. */
function isFirst(item: IdentityCase): boolean {
  const { context, slot, view } = item;
  const { incarnations } = context.inputs;
  if (!incarnations || view.replaced) return false;
  const last = incarnations[slot.ordinal];
  const { pod } = slot;
  if (!pod) return last === undefined;
  return (
    last?.podUid === pod.uid &&
    !pod.deletionTimestamp &&
    !pod.containers.some(({ restartCount }) => restartCount > 0) &&
    (isReady(pod) ? !last.hasVoted && !hasRunLong(item) : !wasReady(pod))
  );
}

/** Whether its last server was killed while it was leaving. Without a hook no event tells of it: that it is missed is all there is. */
function wasCutShort(item: IdentityCase): boolean {
  return item.context.set.app.consul?.leavesOnTerminate
    ? isMissed(item)
    : failedLeave(item) !== undefined;
}

/**
 * What it means for the app that an identity is on its way up: it is being
 * made, replaced by the controller, or comes back after a loss.
 *
 * @internal
 */
export function returnMode(item: IdentityCase): FailureMode {
  const { slot, context, rollout } = item;
  const { pod } = slot;
  const { updateRevision } = context.set.status;
  const isOld = pod && pod.revision !== updateRevision;
  if (rollout.moving && !(isOld && !pod.deletionTimestamp && isReady(pod))) {
    return 'RollingUpdate';
  }
  if (wasCutShort(item)) return 'LeaveCutShort';
  return isFirst(item) ? 'Forming' : 'Healing';
}

/**
 * What the silence of a member makes of the app. One that has just begun is a
 * change; what it comes to shows soon.
 *
 * @param since - when it began, as far as it was seen.
 * @internal
 */
export function silenceMode(item: IdentityCase, since: string): FailureMode {
  const { context, slot } = item;
  const { probes, previous } = context.inputs;
  if (isProbeBlocked(context, slot)) return 'AccessPrevented';
  if (!slot.pod || !probes.has(slot.pod.uid)) return 'StillLoading';
  const hasJustBegun =
    previous !== undefined &&
    (timeSince(context, since) ?? 0) < THRESHOLDS.silence;
  return hasJustBegun ? 'Changing' : 'MemberUnknown';
}

/**
 * What is expected of a member that says nothing.
 *
 * @param mode - what its silence makes of the app.
 * @param since - when it began, as far as it was seen.
 * @returns `undefined` for one that has yet to be asked.
 * @internal
 */
export function silenceStep(
  { context, slot }: IdentityCase,
  mode: FailureMode,
  since: string,
): NextStep | undefined {
  const { namespace, app } = context.set;
  switch (mode) {
    case 'AccessPrevented':
      return accessStep();
    case 'Changing':
      return nextStep(
        app.kind === 'consul'
          ? 'The server is polled every second. If it is down, the other servers detect that within ten seconds.'
          : 'The server is polled every second.',
        since,
        THRESHOLDS.silence,
      );
    case 'MemberUnknown':
      return (
        unreachableStep(context, slot) ??
        operatorStep(
          "Check the pod's log.",
          shellCommand`kubectl -n ${namespace} logs ${slot.name}`,
        )
      );
    default:
      return undefined;
  }
}

/** What a server does first that has just started. @internal */
export function answerStep({ context, slot }: IdentityCase): NextStep {
  return nextStep(
    "Waiting for the server's first response.",
    serverContainer(context, slot)?.startedAt,
    THRESHOLDS.firstAnswer,
  );
}
