import { FailureMode, PodFacts } from '../../../model';
import { serverContainer } from '../../context/serverContainer';
import { timeSince } from '../../context/timeSince';
import { EXPECTED_DURATIONS } from '../../expectedTimes';
import { isReady } from '../../identities/isReady';
import { failedLeave } from '../../identityChecks/failedLeave';
import { IdentityCase } from '../../checks/identity/IdentityCheck';
import { isMissed } from './memberState';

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
