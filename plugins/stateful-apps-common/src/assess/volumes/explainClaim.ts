import { shellCommand } from '../../lib/shell';
import { ClaimFacts, EventFacts, Evidence } from '../../model';
import { AssessContext } from '../context';
import { hasData, isLive, timeSince } from '../contextQueries';
import { THRESHOLDS } from '../thresholds';
import { volumePresence } from './survival';

/** A PVC's newest event with one of these reasons. */
function latestClaimEvent(
  context: AssessContext,
  claim: ClaimFacts,
  reasons: ReadonlySet<string>,
): EventFacts | undefined {
  const { events } = context.inputs;
  for (let index = events.length - 1; index >= 0; index -= 1) {
    const event = events[index];
    if (
      event.involved.kind === 'PersistentVolumeClaim' &&
      event.involved.name === claim.name &&
      (event.involved.uid === undefined || event.involved.uid === claim.uid) &&
      reasons.has(event.reason)
    ) {
      return event;
    }
  }
  return undefined;
}

const FAILURES = new Set(['ProvisioningFailed', 'FailedBinding']);
/** Provisioning events. The newest one shows whether the PVC is stuck. */
const STEPS = new Set([
  ...FAILURES,
  'WaitForFirstConsumer',
  'WaitForPodScheduled',
  'Provisioning',
  'ProvisioningSucceeded',
]);
/**
 * Repeated every 15 s even while provisioning fails, so it must not override
 * other events.
 */
const REMINDERS = new Set(['ExternalProvisioning']);
const MESSAGE_LENGTH = 160;

/** Why a PVC is not bound, and whether it is stuck. */
export interface ClaimExplanation {
  reason: string;
  /** One sentence. */
  why: string;
  stuck: boolean;
  evidence: Evidence[];
}

function statusEvidence(claim: ClaimFacts): Evidence {
  return {
    object: `PersistentVolumeClaim/${claim.name}`,
    field: 'status.phase',
    value: claim.phase,
  };
}

/**
 * A missing StorageClass is visible in the objects, even if events have expired
 * or cannot be read.
 */
function explainByClass(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimExplanation | undefined {
  if (!isLive(context, 'storageclasses')) return undefined;
  // The PVC waits for a manually created volume, so no StorageClass would help.
  if (claim.storageClassName === '') return undefined;
  const { storageClasses } = context.inputs;
  const evidence = [statusEvidence(claim)];
  if (claim.storageClassName === undefined) {
    if (storageClasses.some(item => item.isDefault)) return undefined;
    return {
      reason: 'NoDefaultStorageClass',
      why: 'It names no StorageClass, and the cluster has no default.',
      stuck: true,
      evidence,
    };
  }
  const known = storageClasses.find(
    item => item.name === claim.storageClassName,
  );
  if (!known) {
    return {
      reason: 'StorageClassMissing',
      why: `StorageClass ${claim.storageClassName} does not exist.`,
      stuck: true,
      evidence,
    };
  }
  return undefined;
}

function explainByEvent(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimExplanation | undefined {
  const event =
    latestClaimEvent(context, claim, STEPS) ??
    latestClaimEvent(context, claim, REMINDERS);
  if (!event) return undefined;
  const message =
    event.message.length > MESSAGE_LENGTH
      ? `${event.message.slice(0, MESSAGE_LENGTH - 1)}…`
      : event.message;
  return {
    reason: event.reason || 'ClaimPending',
    why: message,
    stuck: FAILURES.has(event.reason),
    evidence: [
      statusEvidence(claim),
      {
        object: `Event/${event.name}`,
        field: 'reason',
        value: event.reason,
        ...(event.lastTimestamp && { at: event.lastTimestamp }),
      },
    ],
  };
}

/**
 * The command that binds a Lost PVC again, if its volume names it with another
 * UID or none. A PVC that is recreated from an export is in that state.
 */
export function rebindCommand(
  context: AssessContext,
  claim: ClaimFacts,
): string | undefined {
  const { name, namespace, uid, volumeName = '' } = claim;
  const claimRef = context.persistentVolumes.get(volumeName)?.claim;
  if (
    claim.phase !== 'Lost' ||
    claim.deletionTimestamp ||
    !isLive(context, 'persistentvolumes') ||
    claimRef?.name !== name ||
    claimRef.namespace !== namespace
  )
    return undefined;
  // A server that a repair excluded must not return with its data.
  if (context.inputs.leftOut?.length) return undefined;
  const patch = JSON.stringify({ spec: { claimRef: { uid } } });
  return shellCommand`kubectl patch pv ${volumeName} --type=merge -p ${patch}`;
}

/** What happened to the PersistentVolume of a Lost PVC. */
const WHY_LOST = {
  exists: 'still exists, but its claimRef no longer points to this PVC',
  gone: 'no longer exists, and the data is lost',
  unknown: 'was deleted, or is assigned to another PVC',
};

/**
 * Why a PVC is not bound.
 *
 * @returns `undefined` for a bound PVC.
 */
export function explainClaim(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimExplanation | undefined {
  if (claim.phase === 'Bound') return undefined;
  if (claim.phase === 'Lost') {
    const what = WHY_LOST[volumePresence(context, claim)];
    return {
      reason: rebindCommand(context, claim) ? 'ClaimMisbound' : 'ClaimLost',
      why: `Its PersistentVolume ${claim.volumeName ?? ''} ${what}.`,
      stuck: true,
      evidence: [statusEvidence(claim)],
    };
  }
  const found =
    explainByClass(context, claim) ?? explainByEvent(context, claim);
  if (found) return found;
  const age = timeSince(context, claim.creationTimestamp) ?? 0;
  const noEvent = hasData(context, 'events')
    ? 'no event gives a reason'
    : 'events cannot be read';
  return {
    reason: 'ClaimPending',
    why: `It is pending, and ${noEvent}.`,
    stuck: age > THRESHOLDS.pending,
    evidence: [statusEvidence(claim)],
  };
}
