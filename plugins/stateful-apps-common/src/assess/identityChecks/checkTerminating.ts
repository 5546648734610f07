import { evidence } from '../checks/check';
import { nextStep } from '../checks/nextStep.part';
import { EXPECTED_DURATIONS } from '../expectedTimes';
import { probedAt } from './askedAt';
import { IdentityCheck } from './IdentityVerdict';
import { returnMode } from '../consul/checks/memberFailureModes';

/** A pod that is being deleted. @internal */
export const checkTerminating: IdentityCheck = item => {
  const { pod } = item.slot;
  if (!pod?.deletionTimestamp) return undefined;
  const { deletionTimestamp, deletionGracePeriodSeconds: grace } = pod;
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: 'Terminating',
    sentence: 'Its pod is ending and will be replaced.',
    next: nextStep(
      'The old pod ends, then a new one starts.',
      probedAt(deletionTimestamp, grace),
      (grace ?? 0) * 1000 + EXPECTED_DURATIONS.podStart,
    ),
    evidence: [
      evidence(
        `Pod/${pod.name}`,
        'metadata.deletionTimestamp',
        deletionTimestamp,
      ),
    ],
  };
};
