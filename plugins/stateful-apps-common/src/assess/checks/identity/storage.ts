import { shellCommand } from '../../../lib/shell';
import { stalledReason } from '../../consul/checks/memberState';
import { isLive } from '../../contextQueries';
import { THRESHOLDS } from '../../thresholds';
import { explainClaim } from '../../volumes/explainClaim';
import { namedClaims } from '../../volumes/sharedVolumes';
import { evidence } from '../check';
import { operatorStep } from '../nextStep';
import { IdentityCheck } from './IdentityCheck';

/** What a person does about a claim, by why it is not bound. */
const REMEDIES = new Map([
  [
    'NoDefaultStorageClass',
    'Make a storage class the default one, or name one in the claim template.',
  ],
  [
    'StorageClassMissing',
    'Make a storage class of that name, or delete the claim and name another class in the claim template.',
  ],
  [
    'ClaimLost',
    'Delete the claim and the pod: both are made anew, empty. What was on it comes back from a backup only.',
  ],
]);

/** A claim that nothing but a person can bind. @internal */
export const checkClaims: IdentityCheck = ({ context, view }) => {
  if (!isLive(context, 'persistentvolumeclaims')) return undefined;
  for (const volume of view.volumes) {
    const claim = volume.claim && context.claims.get(volume.claim.name);
    if (!claim) continue;
    const explanation = explainClaim(context, claim);
    if (!explanation?.stuck) continue;
    return {
      state: 'needs-person',
      mode: 'VolumeUnavailable',
      reason: explanation.reason,
      sentence: `Claim ${claim.name} is not bound: ${explanation.why}`,
      next: operatorStep(
        (namedClaims(context.set).includes(claim.name) &&
        REMEDIES.has(explanation.reason)
          ? `The pod template names PVC ${claim.name}, so the StatefulSet does not recreate it. Give it a volume or a StorageClass that exists, or recreate it yourself.`
          : REMEDIES.get(explanation.reason)) ??
          'Look at what provides the volumes.',
        shellCommand`kubectl -n ${claim.namespace} describe pvc ${claim.name}`,
      ),
      evidence: explanation.evidence,
    };
  }
  return undefined;
};

const FAILURES = new Set(['FailedAttachVolume', 'FailedMount']);

/** A volume that is bound and does not get to the pod's node. @internal */
export const checkMounts: IdentityCheck = ({ context, slot }) => {
  const { pod } = slot;
  if (pod?.phase !== 'Pending') return undefined;
  const { forMs, events } = stalledReason(context, pod);
  if (forMs < THRESHOLDS.pending) return undefined;
  const failure = events.findLast(({ reason }) => FAILURES.has(reason));
  if (!failure) return undefined;
  return {
    state: 'needs-person',
    mode: 'VolumeUnavailable',
    reason: failure.reason,
    sentence: `A volume does not get to node ${pod.nodeName}: ${failure.message}`,
    next: operatorStep(
      'See to it that the volume is let go where it was used before, or that its server can be reached.',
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
