import {
  ClaimFacts,
  namedClaims,
  NextStep,
  shellCommand,
} from '../../../common';
import { AssessContext } from '../../context';
import { isLive, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { remainingCopies } from '../../losses/deletionCost';
import { operatorStep } from '../../nextStep';
import { withPrecautions } from '../../source/adviseRecreation';
import { explainClaim, rebindCommand } from '../../volumes/explainClaim';
import {
  mayBeMisbound,
  outlivesClaim,
  volumePresence,
} from '../../volumes/survival';
import { IdentityCase, IdentityCheck } from '../IdentityCheck';
import { KubernetesReason } from '../ReplicaReason';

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
    'ProvisionerSilent',
    'Install or repair that CSI driver, and keep the PVC. If the cluster has another driver, delete the PVC and name its StorageClass in volumeClaimTemplates.',
  ],
  [
    'ClaimLost',
    "Delete the PVC and the pod: both are recreated empty. Only a backup can restore the volume's data.",
  ],
]);

function unboundClaimStep(
  { context, slot }: IdentityCase,
  claim: ClaimFacts,
  reason: string,
): NextStep {
  const { name, namespace, phase, volumeName = '' } = claim;
  const rebind = rebindCommand(context, claim);
  if (rebind)
    return operatorStep(
      'Do not delete the PVC or the pod. Bind the volume to the PVC again.',
      rebind,
    );
  // A volume stays mounted after its PersistentVolume is deleted.
  const warning =
    phase === 'Lost' &&
    slot.pod?.phase === 'Running' &&
    remainingCopies(context, [slot]).length === 0
      ? `Deleting pod ${slot.name} may destroy the only copy of the data, which it still has mounted: copy the data first. `
      : '';
  if (mayBeMisbound(context, claim))
    return operatorStep(
      `${warning}The volume may still have the data. Check its claimRef and reclaim policy before you delete the PVC or the pod.`,
      shellCommand`kubectl get pv ${volumeName} -o yaml`,
    );
  const describe = shellCommand`kubectl -n ${namespace} describe pvc ${name}`;
  const remedy = REMEDIES.get(reason);
  if (!remedy) return operatorStep('Check the storage provisioner.', describe);
  if (namedClaims(context.set).includes(name))
    return operatorStep(
      `${warning}The pod template names PVC ${name}, so the StatefulSet does not recreate it. Give it a volume or a StorageClass that exists, or recreate it yourself.`,
      describe,
    );
  const changesTemplate = reason !== 'ClaimLost';
  return operatorStep(
    warning + (changesTemplate ? withPrecautions(context, remedy) : remedy),
    describe,
  );
}

/** A PVC that will not bind without intervention. */
export const checkClaims: IdentityCheck = identity => {
  const { context, view, slot } = identity;
  if (!isLive(context, 'persistentvolumeclaims')) return undefined;
  for (const volume of view.volumes) {
    const claim = volume.claim && context.claims.get(volume.claim.name);
    if (!claim) continue;
    const explanation = explainClaim(context, claim);
    if (!explanation?.stuck) continue;
    // An unfinished rescue leaves this state, and `checkClaimTerminating` has its next step.
    if (
      mayBeMisbound(context, claim) &&
      claim.deletionTimestamp &&
      slot.pod?.nodeName
    )
      continue;
    return {
      state: 'needs-person',
      mode: 'VolumeUnavailable',
      reason: explanation.reason as KubernetesReason,
      isOutsideTemplate: !namedClaims(context.set).includes(claim.name),
      sentence: `PVC ${claim.name} is not bound: ${explanation.why}`,
      next: unboundClaimStep(identity, claim, explanation.reason),
      evidence: explanation.evidence,
    };
  }
  return undefined;
};

/** What happens to a deleted PVC's data once its pod stops. */
function deletionEffect(context: AssessContext, claim: ClaimFacts): string {
  const { volumeName = '' } = claim;
  if (outlivesClaim(context.persistentVolumes.get(volumeName)))
    return `the replica loses its data, which remains on PersistentVolume ${volumeName}`;
  return volumePresence(context, claim) === 'unknown'
    ? `the replica loses its data, which is deleted unless PersistentVolume ${volumeName} is retained`
    : 'the PVC and its data are deleted';
}

/** Tools that replace a volume delete the pod right after its PVC. */
const MOMENT_MS = 5_000;

/**
 * A deleted PVC that only its pod still protects. A deletion cannot be undone,
 * and the replica works until its pod stops.
 */
export const checkClaimTerminating: IdentityCheck = ({ context, slot }) => {
  if (!slot.pod?.nodeName) return undefined;
  const claim = slot.pod.volumes
    .map(({ claimName }) => context.claims.get(claimName ?? ''))
    .find(it => it?.deletionTimestamp);
  if (!claim) return undefined;
  const { name, deletionTimestamp } = claim;
  const effect = deletionEffect(context, claim);
  const isRecent = (timeSince(context, deletionTimestamp) ?? 0) < MOMENT_MS;
  return {
    state: isRecent ? 'unknown' : 'needs-person',
    mode: isRecent ? 'Changing' : 'VolumeTerminating',
    reason: 'ClaimTerminating',
    since: deletionTimestamp,
    sentence: `PVC ${name} was deleted and is Terminating. When the pod stops, ${effect}.`,
    next: operatorStep(
      'Do not delete or evict the pod. To keep the data, rescue the PVC, or copy the data out of the pod.',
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

/** A deleted PersistentVolume that only its PVC still protects. */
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
