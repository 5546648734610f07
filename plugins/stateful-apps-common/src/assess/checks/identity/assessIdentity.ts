import { FailureMode } from '../../../model';
import { operatorStep } from '../personStep';
import { IdentityCase } from './IdentityCheck';
import { IdentityVerdict } from '../../identityChecks/IdentityVerdict';

/** What a pod may have from its template that keeps it from getting ready. */
const BY_TEMPLATE: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'ContainerFails',
  'CrashLoopBackOff',
  'ImagePullBackOff',
  'NotReady',
  'PendingByAntiAffinity',
  'Unschedulable',
]);

/** Matters of the node, which no change of the template puts right: the pod goes on by itself once they are over. */
const BY_NODE: ReadonlySet<string> = new Set(['FailedCreatePodSandBox']);

/**
 * A pod that does not get ready in the middle of a roll-out holds it up, and
 * is not replaced when the template is put right: the controller waits for it
 * first (kubernetes#67250).
 *
 * @internal
 */
export function withRollout(
  { context, slot }: IdentityCase,
  verdict: IdentityVerdict,
): IdentityVerdict {
  const { pod, name } = slot;
  const { currentRevision, updateRevision } = context.set.status;
  if (!pod || !BY_TEMPLATE.has(verdict.mode)) return verdict;
  if (BY_NODE.has(verdict.reason)) return verdict;
  const isWhole =
    currentRevision === updateRevision && pod.revision === updateRevision;
  if (isWhole) return verdict;
  // What it waits for has to be known first: it may be at work.
  if (verdict.reason === 'NotStarted') {
    return { ...verdict, mode: 'RolloutStuck' };
  }
  return {
    ...verdict,
    mode: 'RolloutStuck',
    next: operatorStep(
      pod.revision === updateRevision
        ? `Correct the pod template or roll it back, and then delete pod ${name}: it is not replaced by itself.`
        : `Delete pod ${name}: the template was changed since, and the StatefulSet waits for this pod before it goes on.`,
    ),
  };
}
