import { evidence } from '../checks/check';
import { operatorStep } from '../checks/personStep';
import { IdentityCheck } from './IdentityVerdict';

/** A pod of somebody else under the identity's name keeps the set from making its own. @internal */
export const checkName: IdentityCheck = ({ slot }) => {
  const pod = slot.foreignPod;
  if (!pod || slot.pod) return undefined;
  const owner = pod.owner
    ? `${pod.owner.kind} ${pod.owner.name}`
    : 'somebody else';
  return {
    state: 'needs-person',
    mode: 'PodNotCreated',
    reason: 'NameTaken',
    sentence: `A pod of ${owner} has the name ${slot.name}; the StatefulSet cannot make its own.`,
    next: operatorStep(`Delete pod ${pod.name} if nobody needs it.`),
    evidence: [
      evidence(
        `Pod/${pod.name}`,
        'metadata.ownerReferences',
        pod.owner?.uid ?? 'none',
      ),
    ],
  };
};
