import { ClaimFacts, EventFacts, Evidence } from '../../model';
import { AssessContext } from '../context';
import { hasData, isLive, timeSince } from '../contextQueries';
import { THRESHOLDS } from '../thresholds';

/** The newest event of a claim with one of some reasons. @internal */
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
/** What happens to a claim: the newest of it tells whether it is stuck. */
const STEPS = new Set([
  ...FAILURES,
  'WaitForFirstConsumer',
  'WaitForPodScheduled',
  'Provisioning',
  'ProvisioningSucceeded',
]);
/** Said every 15 s while a provisioner is to act, be it that it fails each time: overtakes nothing. */
const REMINDERS = new Set(['ExternalProvisioning']);
const MESSAGE_LENGTH = 160;

/** Why a claim is not bound, and whether time alone may bind it. @internal */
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

/** A class that is missing can be told from the objects, also where events are gone or may not be read. */
function explainByClass(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimExplanation | undefined {
  if (!isLive(context, 'storageclasses')) return undefined;
  // It waits for a volume that somebody makes by hand: no class would help.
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
 * Why a claim is not bound.
 *
 * @returns `undefined` for one that is bound.
 * @internal
 */
export function explainClaim(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimExplanation | undefined {
  if (claim.phase === 'Bound') return undefined;
  if (claim.phase === 'Lost') {
    return {
      reason: 'ClaimLost',
      why: `Its PersistentVolume ${
        claim.volumeName ?? ''
      } no longer exists, and the data is lost.`,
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
