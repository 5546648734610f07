import { shellCommand } from '../../../lib/shell';
import { stalledProgress } from '../../consul/checks/memberState';
import { isLive, timeSince } from '../../contextQueries';
import { remainingCopies } from '../../deletionCost';
import { isReady } from '../../identityState';
import { nodesOfVolumes } from '../../scheduler';
import { THRESHOLDS } from '../../thresholds';
import { dataClaims, replicates } from '../../volumes/copies';
import { explainClaim } from '../../volumes/explainClaim';
import { isUnavailable, restoreRequest } from '../../volumes/lostData';
import { namedClaims } from '../../volumes/sharedVolumes';
import { usableSnapshots, whyNeverRestored } from '../../volumes/snapshots';
import { outlivesClaim } from '../../volumes/survival';
import { evidence } from '../check';
import { operatorStep } from '../nextStep';
import { IdentityCase, IdentityCheck, IdentityVerdict } from './IdentityCheck';
import { KubernetesReason } from './ReplicaReason';

/** The fix for an unbound PVC, by reason. */
const REMEDIES = new Map([
  [
    'NoDefaultStorageClass',
    'Set a default StorageClass, or name one in volumeClaimTemplates.',
  ],
  [
    'StorageClassMissing',
    'Create that StorageClass, or delete the PVC and name another StorageClass in volumeClaimTemplates.',
  ],
  [
    'ClaimLost',
    "Delete the PVC and the pod: both are recreated empty. Only a backup can restore the volume's data.",
  ],
]);

/** A PVC that will not bind without intervention. @internal */
export const checkClaims: IdentityCheck = ({ context, view, slot }) => {
  if (!isLive(context, 'persistentvolumeclaims')) return undefined;
  for (const volume of view.volumes) {
    const claim = volume.claim && context.claims.get(volume.claim.name);
    if (!claim) continue;
    const explanation = explainClaim(context, claim);
    if (!explanation?.stuck) continue;
    const isMisbound =
      claim.phase === 'Lost' &&
      context.persistentVolumes.has(claim.volumeName ?? '');
    // An unfinished rescue leaves this state, and `checkClaimTerminating` has its next step.
    if (isMisbound && claim.deletionTimestamp && slot.pod?.nodeName) continue;
    // A volume stays mounted after its PersistentVolume is deleted.
    const warning =
      claim.phase === 'Lost' &&
      slot.pod?.phase === 'Running' &&
      remainingCopies(context, [slot]).length === 0
        ? `Deleting pod ${slot.name} may destroy the only copy of the data, which it still has mounted: copy the data first. `
        : '';
    return {
      state: 'needs-person',
      mode: 'VolumeUnavailable',
      reason: explanation.reason as KubernetesReason,
      sentence: `PVC ${claim.name} is not bound: ${explanation.why}`,
      next: isMisbound
        ? operatorStep(
            'The volume may still have the data. Check its claimRef and reclaim policy before you delete the PVC or the pod.',
            shellCommand`kubectl get pv ${claim.volumeName ?? ''} -o yaml`,
          )
        : operatorStep(
            warning +
              ((namedClaims(context.set).includes(claim.name) &&
              REMEDIES.has(explanation.reason)
                ? `The pod template names PVC ${claim.name}, so the StatefulSet does not recreate it. Give it a volume or a StorageClass that exists, or recreate it yourself.`
                : REMEDIES.get(explanation.reason)) ??
                'Check the storage provisioner.'),
            shellCommand`kubectl -n ${claim.namespace} describe pvc ${claim.name}`,
          ),
      evidence: explanation.evidence,
    };
  }
  return undefined;
};

/** Tools that replace a volume delete the pod right after its PVC. */
const MOMENT_MS = 5_000;

/**
 * A deleted PVC that only its pod still protects. A deletion cannot be undone,
 * and the replica works until its pod stops.
 *
 * @internal
 */
export const checkClaimTerminating: IdentityCheck = ({ context, slot }) => {
  if (!slot.pod?.nodeName) return undefined;
  const claim = slot.pod.volumes
    .map(({ claimName }) => context.claims.get(claimName ?? ''))
    .find(it => it?.deletionTimestamp);
  if (!claim) return undefined;
  const { name, volumeName = '', deletionTimestamp } = claim;
  const isRetained = outlivesClaim(context.persistentVolumes.get(volumeName));
  const isRecent = (timeSince(context, deletionTimestamp) ?? 0) < MOMENT_MS;
  return {
    state: isRecent ? 'unknown' : 'needs-person',
    mode: isRecent ? 'Changing' : 'VolumeTerminating',
    reason: 'ClaimTerminating',
    since: deletionTimestamp,
    sentence: `PVC ${name} was deleted and is Terminating. When the pod stops, ${
      isRetained
        ? `the replica loses its data, which remains on PersistentVolume ${volumeName}`
        : 'the PVC and its data are deleted'
    }.`,
    next: operatorStep(
      'Do not delete or evict the pod. To keep the data, rescue the PVC (operation rescue-claim), or copy the data out of the pod.',
    ),
    evidence: [
      evidence(
        `PersistentVolumeClaim/${name}`,
        'metadata.deletionTimestamp',
        deletionTimestamp,
      ),
    ],
  };
};

/** A deleted PersistentVolume that only its PVC still protects. @internal */
export const checkVolumeTerminating: IdentityCheck = ({ context, view }) => {
  for (const { claim } of view.volumes) {
    const volume = context.persistentVolumes.get(claim?.volume ?? '');
    if (!claim || !volume?.deletionTimestamp) continue;
    const { name, deletionTimestamp } = volume;
    return {
      state: 'needs-person',
      mode: 'VolumeTerminating',
      reason: 'PersistentVolumeTerminating',
      since: deletionTimestamp,
      sentence: `PersistentVolume ${name} was deleted and is Terminating. It disappears once PVC ${claim.name} is deleted, whatever its reclaim policy is.`,
      next: operatorStep(
        `Do not delete PVC ${claim.name}. The deletion cannot be undone, so back up the data and move it to a new PVC.`,
      ),
      evidence: [
        evidence(
          `PersistentVolume/${name}`,
          'metadata.deletionTimestamp',
          deletionTimestamp,
        ),
      ],
    };
  }
  return undefined;
};

const FAILURES = new Set(['FailedAttachVolume', 'FailedMount']);

/** A bound volume that cannot be attached or mounted. @internal */
export const checkMounts: IdentityCheck = ({ context, slot }) => {
  const { pod } = slot;
  if (pod?.phase !== 'Pending') return undefined;
  const { forMs, events } = stalledProgress(context, pod);
  if (forMs < THRESHOLDS.pending) return undefined;
  const failure = events.findLast(({ reason }) => FAILURES.has(reason));
  if (!failure) return undefined;
  return {
    state: 'needs-person',
    mode: 'VolumeUnavailable',
    reason: failure.reason as KubernetesReason,
    sentence: `A volume cannot be attached or mounted on node ${pod.nodeName}: ${failure.message}`,
    next: operatorStep(
      'Check that the volume is detached from its previous node, and that its storage server is reachable.',
    ),
    evidence: [
      evidence(
        `Event/${failure.name}`,
        'message',
        failure.message,
        failure.lastTimestamp,
      ),
    ],
  };
};

/** Offers the snapshot of a volume that is lost, or whose node or zone is, unless other replicas still serve the data. @internal */
export function withSnapshotOffer(
  { context, slot }: IdentityCase,
  verdict: IdentityVerdict,
): IdentityVerdict {
  const { set, slots, claims, persistentVolumes } = context;
  const { mode, next } = verdict;
  if (
    !next ||
    !['VolumeUnavailable', 'TerminatingStuck'].includes(mode) ||
    whyNeverRestored(set)
  )
    return verdict;
  if (
    replicates(context) &&
    slots.filter(({ pod }) => pod && isReady(pod)).length > set.replicas / 2
  )
    return verdict;
  const hasNoNode =
    !slot.pod?.nodeName &&
    isLive(context, 'nodes') &&
    nodesOfVolumes(context, slot)?.length === 0;
  const lost = dataClaims(context, slot).filter(
    name =>
      isUnavailable(context, name) ||
      (hasNoNode &&
        !persistentVolumes.get(claims.get(name)?.volumeName ?? '')
          ?.pinnedToNodes),
  );
  const snapshot = usableSnapshots(context).find(it =>
    lost.includes(it.claim ?? ''),
  );
  if (!snapshot) return verdict;
  return {
    ...verdict,
    next: {
      ...next,
      sentence: `If the volume does not return, restore VolumeSnapshot ${snapshot.name} from ${snapshot.takenAt} onto a new one. Otherwise: ${next.sentence}`,
      requests: [restoreRequest(context, snapshot), ...(next.requests ?? [])],
    },
  };
}
