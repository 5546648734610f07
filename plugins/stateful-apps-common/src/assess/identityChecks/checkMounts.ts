import { evidence } from '../checks/check';
import { operatorStep } from '../checks/personStep';
import { THRESHOLDS } from '../thresholds';
import { IdentityCheck } from './IdentityVerdict';
import { stalledReason } from './standstillOf';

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
