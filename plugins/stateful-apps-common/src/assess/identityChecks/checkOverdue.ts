import { shellCommand } from '../../lib/shell';
import { evidence } from '../checks/check';
import { operatorStep } from '../checks/personStep';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { IdentityCheck } from './IdentityVerdict';

/** A pod that should have ended and has not. One that is wanted no more holds up roll-outs as well. @internal */
export const checkOverdue: IdentityCheck = ({ context, slot }) => {
  const { pod, role } = slot;
  const overdue = timeSince(context, pod?.deletionTimestamp) ?? 0;
  if (!pod || overdue <= THRESHOLDS.terminating) return undefined;
  return {
    state: 'needs-person',
    mode: 'TerminatingStuck',
    reason: 'TerminatingStuck',
    sentence:
      role === 'condemned'
        ? 'It is wanted no more, and its pod should have ended and has not.'
        : 'Its old pod should have ended and has not; no new one is made before.',
    next: operatorStep(
      'Look what holds it, a finalizer or its node.',
      shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
    ),
    evidence: [
      evidence(
        `Pod/${pod.name}`,
        'metadata.deletionTimestamp',
        pod.deletionTimestamp,
      ),
    ],
  };
};
