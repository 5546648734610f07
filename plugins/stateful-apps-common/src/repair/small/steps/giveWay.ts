import { PodFacts, RepairStep } from '../../../model';
import { deletePodsStep } from './deletePods';

/**
 * Has the pod of a claim that was deleted make room for the next one. One
 * without a node does not hold its claim and starts on the new one: it may run
 * by the time when this step comes.
 *
 * @internal
 */
export function replaceClaimPodSteps(
  pod: PodFacts,
  sentence?: string,
): RepairStep[] {
  return pod.nodeName ? [deletePodsStep([pod], { sentence })] : [];
}
