import { AppVerdict } from '../../../model';
import { shellCommand } from '../../../lib/shell';
import { evidence } from '../check';
import { nextStep } from '../nextStep.part';
import { operatorStep } from '../personStep';
import { AssessContext } from '../../context/AssessContext';
import { seenSince } from '../../contextQueries';
import { timeSince } from '../../context/timeSince';
import { hasJoinedCluster } from '../../identities/isTakenIn';
import { THRESHOLDS } from '../../thresholds';
import { wholeSeconds } from '../../wholeSeconds';
import { AppCheck } from '../../appChecks/AppCheck';

const OBSERVED_GENERATION = 'status.observedGeneration';

/**
 * Since when the controller has not observed the latest generation. An earlier
 * rollout has the same reason code, so the evidence distinguishes the two.
 */
function unobservedSince({ inputs }: AssessContext): string {
  const before = inputs.previous?.verdict;
  const wasUnobserved = before?.evidence?.some(
    ({ field }) => field === OBSERVED_GENERATION,
  );
  return (wasUnobserved && before?.since) || wholeSeconds(inputs.now);
}

function notTakenIn(context: AssessContext): AppVerdict {
  const { namespace, name, generation, status } = context.set;
  const since = unobservedSince(context);
  const isStuck = (timeSince(context, since) ?? 0) > THRESHOLDS.pending;
  return {
    state: isStuck ? 'needs-person' : 'healing',
    reason: isStuck ? 'RolloutStuck' : 'RollingUpdate',
    since,
    sentence: 'The latest change of the StatefulSet has not been taken up yet.',
    next: isStuck
      ? operatorStep(
          "Look at the StatefulSet's events, and whether the controller manager runs.",
          shellCommand`kubectl -n ${namespace} describe statefulset ${name}`,
        )
      : nextStep(
          'Its controller takes it up within seconds, if the controller manager runs.',
          since,
        ),
    evidence: [
      evidence(
        `StatefulSet/${name}`,
        OBSERVED_GENERATION,
        `${status.observedGeneration} of ${generation}`,
      ),
    ],
  };
}

/** The controller is at work, or should be. @internal */
export const checkRollout: AppCheck = {
  modes: ['RolloutStuck', 'RollingUpdate'],
  check({ context, rollout }) {
    if (!hasJoinedCluster(context.set)) return notTakenIn(context);
    if (!rollout.moving || !rollout.sentence) return undefined;
    const { name, status } = context.set;
    return {
      state: 'healing',
      reason: 'RollingUpdate',
      sentence: rollout.sentence,
      next: nextStep(
        'The next pod is replaced once all others are ready.',
        seenSince(context, ['RollingUpdate']),
      ),
      evidence: [
        evidence(
          `StatefulSet/${name}`,
          'status.updateRevision',
          status.updateRevision ?? '',
        ),
      ],
    };
  },
};
