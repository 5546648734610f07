import { shellCommand } from '../../../lib/shell';
import { evidence } from '../check';
import { nextStep } from '../nextStep.part';
import { operatorStep } from '../personStep';
import { seenSince } from '../../contextQueries';
import { timeSince } from '../../context/timeSince';
import { EXPECTED_DURATIONS } from '../../expectedTimes';
import { THRESHOLDS } from '../../thresholds';
import { failedCreate } from '../../identityChecks/failedCreate';
import { IdentityCheck } from '../../identityChecks/IdentityVerdict';
import { returnMode } from '../../consul/checks/memberFailureModes';

/** Said while a new pod is due at once. */
const REASON = 'PodMissing';

/** An identity without a pod. @internal */
export const checkMissing: IdentityCheck = item => {
  const { context, slot, view } = item;
  if (slot.pod) return undefined;
  const failure = failedCreate(context, slot.name);
  if (failure) {
    return {
      state: 'needs-person',
      mode: 'PodNotCreated',
      reason: 'FailedCreate',
      sentence: `Its pod cannot be made: ${failure.message}`,
      next: operatorStep(
        'Put right what the API server complains about; the StatefulSet tries again by itself.',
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
  }
  const facts = [evidence(`Pod/${slot.name}`, 'metadata.name', 'not found')];
  if (view.waitsFor) {
    return {
      state: 'healing',
      mode: returnMode(item),
      reason: 'OrderedReady',
      sentence: `It has no pod; waits for ${view.waitsFor}.`,
      next: nextStep('Its pod is made then.'),
      evidence: facts,
    };
  }
  const since = seenSince(context, [REASON], slot.ordinal);
  if ((timeSince(context, since) ?? 0) > THRESHOLDS.pending) {
    const { namespace, name } = context.set;
    return {
      state: 'needs-person',
      mode: 'PodNotCreated',
      reason: REASON,
      sentence: 'It has no pod, and the StatefulSet controller makes none.',
      next: operatorStep(
        "Look at the StatefulSet's events, and whether the controller manager runs.",
        shellCommand`kubectl -n ${namespace} describe statefulset ${name}`,
      ),
      evidence: facts,
    };
  }
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: REASON,
    sentence: 'It has no pod; the StatefulSet makes a new one.',
    next: nextStep('Its new pod starts.', since, EXPECTED_DURATIONS.podStart),
    evidence: facts,
  };
};
