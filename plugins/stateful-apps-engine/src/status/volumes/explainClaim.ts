import { ClaimFacts, Evidence, shellCommand } from '../../common';
import { AssessContext } from '../context';
import { hasData, isLive, timeSince } from '../contextQueries';
import { THRESHOLDS } from '../thresholds';
import { messageEvidence, newest, quoteDriver } from '../waits/events';
import { claimEvents, findClaimWait } from '../waits/findWait';
import { isLasting, Wait } from '../waits/WAITS';
import { volumePresence } from './survival';

/** The events of a PVC for which no provisioner has been asked. */
const BEFORE_PROVISIONING = [
  'FailedBinding',
  'WaitForFirstConsumer',
  'WaitForPodScheduled',
];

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

/** Kubernetes' request names the driver, also for an in-tree provisioner that has moved to one. */
const REQUESTED = /external provisioner ['"]([^'"]+)['"]/;

function explainWait(
  wait: Wait,
  now: number,
): Omit<ClaimExplanation, 'evidence'> {
  const { reason, message } = wait.event;
  const stuck = !isLasting(wait, now);
  if (wait.failedSource) {
    const { name, error = '' } = wait.failedSource;
    return {
      reason: 'ProvisioningFailed',
      why: `Its source, VolumeSnapshot ${name}, has failed: ${quoteDriver(error)}`,
      stuck,
    };
  }
  if (reason !== 'ExternalProvisioning') {
    const isLate = stuck && !wait.isAbandoned;
    return {
      reason,
      why: `${
        isLate ? 'The provisioner has not finished in time. ' : ''
      }${quoteDriver(message)}`,
      stuck,
    };
  }
  if (!stuck) return { reason, why: message.split(' or manually')[0], stuck };
  const name = REQUESTED.exec(message)?.[1];
  return {
    reason: 'ProvisionerSilent',
    why: `There has been no response from ${name ? `provisioner ${name}` : 'its provisioner'} for two minutes, so its driver may not be installed.`,
    stuck,
  };
}

function explainByEvent(
  { inputs, now }: AssessContext,
  claim: ClaimFacts,
): ClaimExplanation | undefined {
  const { events } = inputs;
  const wait = findClaimWait(claim, inputs, now);
  const event =
    wait?.event ??
    newest(
      claimEvents(events, claim).filter(it =>
        BEFORE_PROVISIONING.includes(it.reason),
      ),
    );
  if (!event) return undefined;
  return {
    ...(wait
      ? explainWait(wait, now)
      : {
          reason: event.reason,
          why: quoteDriver(event.message),
          stuck: event.reason === 'FailedBinding',
        }),
    evidence: [statusEvidence(claim), ...messageEvidence(event)],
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
