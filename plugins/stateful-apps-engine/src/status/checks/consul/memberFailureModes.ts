import { FailureMode, NextStep } from '../../../common';
import { isProbeBlocked } from '../../consul/probeAccess';
import { rejectsToken } from '../../consul/tokenRejection';
import { serverContainer, timeSince } from '../../contextQueries';
import { isReady, wasReady } from '../../identityState';
import {
  accessStep,
  logsCommand,
  nextStep,
  operatorStep,
  unreachableStep,
} from '../../nextStep';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { IdentityCase } from '../IdentityCheck';
import { failedLeave, failedToLeave } from './memberState';

/** Whether a new server has had ample time to become a voter. */
function hasRunLong({ context, slot }: IdentityCase): boolean {
  const { startedAt } = serverContainer(context, slot) ?? {};
  return (
    (timeSince(context, startedAt) ?? 0) > 2 * EXPECTED_DURATIONS.joinAfterLoss
  );
}

/**
 * Whether the replica is starting for the first time, as far as the history
 * shows.
 */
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

/**
 * Whether the previous server was killed while leaving. Without a preStop hook
 * there is no event, so gossip is the only sign.
 */
function wasCutShort(item: IdentityCase): boolean {
  return item.context.set.app.consul?.leavesOnTerminate
    ? failedToLeave(item)
    : failedLeave(item) !== undefined;
}

/**
 * The app's reason while a replica is starting: first start, rollout, or
 * recovery from a loss.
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
 * The app's reason while a member does not respond. A recent silence counts as
 * `Changing`, because its effect shows soon.
 *
 * @param since - when the silence was first observed.
 */
export function silenceMode(item: IdentityCase, since: string): FailureMode {
  const { context, slot } = item;
  const { probes, previous } = context.inputs;
  if (isProbeBlocked(context, slot)) return 'AccessPrevented';
  if (!slot.pod || !probes.has(slot.pod.uid)) return 'StillLoading';
  // A server that cannot check tokens does respond, so gossip has nothing to detect.
  if (rejectsToken(probes.get(slot.pod.uid)!)) return 'MemberUnknown';
  const hasJustBegun =
    previous !== undefined &&
    (timeSince(context, since) ?? 0) < THRESHOLDS.silence;
  return hasJustBegun ? 'Changing' : 'MemberUnknown';
}

/**
 * The next step for a member that does not respond.
 *
 * @param mode - the result of `silenceMode`.
 * @param since - when the silence was first observed.
 * @returns `undefined` if the member has not been queried yet.
 */
export function silenceStep(
  { context, slot }: IdentityCase,
  mode: FailureMode,
  since: string,
): NextStep | undefined {
  const { app } = context.set;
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
        operatorStep("Check the pod's log.", logsCommand(context, slot.name))
      );
    default:
      return undefined;
  }
}

/** The next step for a server that has just started. */
export function answerStep({ context, slot }: IdentityCase): NextStep {
  return nextStep(
    "Waiting for the server's first response.",
    serverContainer(context, slot)?.startedAt,
    THRESHOLDS.firstAnswer,
  );
}
