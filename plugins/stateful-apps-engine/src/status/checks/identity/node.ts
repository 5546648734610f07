import { NodeFacts, PodFacts } from '../../../common';
import { AssessContext } from '../../context';
import { isLive } from '../../contextQueries';
import { evidence } from '../../evidence';
import { outageOf } from '../../hostsOff';
import { nextStep, operatorStep } from '../../nextStep';
import { EXPECTED_DURATIONS } from '../../thresholds';
import { IdentityCheck, IdentityVerdict } from '../IdentityCheck';

/**
 * A pod on an unresponsive node may still be running, so Kubernetes does not
 * replace it.
 */
export const checkNode: IdentityCheck = ({ context, slot }) => {
  const { pod } = slot;
  const node = pod?.nodeName ? context.nodes.get(pod.nodeName) : undefined;
  if (!pod || !node || !isLive(context, 'nodes')) return undefined;
  if (node.ready === 'True') return undefined;
  const facts = [
    evidence(
      `Node/${node.name}`,
      'status.conditions[Ready]',
      node.ready,
      node.readySince,
    ),
  ];
  return isOverdue(context, pod)
    ? stuck(context, pod, node, facts)
    : lost(pod, node, facts);
};

function isOverdue({ now }: AssessContext, pod: PodFacts): boolean {
  return (
    pod.deletionTimestamp !== undefined &&
    Date.parse(pod.deletionTimestamp) < now
  );
}

function stuck(
  context: AssessContext,
  pod: PodFacts,
  node: NodeFacts,
  facts: IdentityVerdict['evidence'],
): IdentityVerdict {
  const { confirmation } = outageOf(context, node.name, pod.uid);
  return {
    state: 'needs-person',
    mode: 'TerminatingStuck',
    reason: 'StuckOnLostNode',
    sentence: `The pod cannot be replaced: node ${node.name} is not responding, and Kubernetes waits for it to terminate the old pod.`,
    next: operatorStep(
      confirmation
        ? `Keep the host of ${node.name} off, as confirmed, and delete its Node object; the pod is then replaced.`
        : `Bring node ${node.name} back. If the host is permanently off, delete its Node object; the pod is then replaced.`,
    ),
    evidence: [
      ...facts,
      evidence(
        `Pod/${pod.name}`,
        'metadata.deletionTimestamp',
        pod.deletionTimestamp,
      ),
    ],
  };
}

function lost(
  pod: PodFacts,
  node: NodeFacts,
  facts: IdentityVerdict['evidence'],
): IdentityVerdict {
  const seconds = pod.toleratesUnreachableSeconds;
  const forMs =
    seconds === undefined ? EXPECTED_DURATIONS.eviction : seconds * 1000;
  return {
    state: 'unknown',
    mode: 'NodeLost',
    reason: 'NodeLost',
    sentence: `Node ${node.name} is not responding; the pod may still be running there.`,
    next: nextStep(
      `Kubernetes evicts the pod unless ${node.name} recovers.`,
      node.readySince,
      forMs,
    ),
    evidence: facts,
  };
}
