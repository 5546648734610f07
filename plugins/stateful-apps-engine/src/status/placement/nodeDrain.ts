import { Evidence, NodeFacts, PodFacts } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { evidence } from '../evidence';
import { tolerates } from './placement';

const KARPENTER = 'Karpenter';

/** The taints with which tools drain a node that they are about to remove. Most of them never cordon it. */
const REMOVAL_TAINTS: ReadonlyArray<[key: RegExp, by: string]> = [
  [/^ToBeDeletedByClusterAutoscaler$/, 'the cluster autoscaler'],
  [/^cloud\.google\.com\/impending-node-termination$/, 'Google Cloud'],
  [
    /^aws-node-termination-handler\/(?:spot-itn|asg-lifecycle-termination)$/,
    'AWS',
  ],
  // Last, because its annotation holds back no other tool. Before 1.0, the key ended in `disruption`.
  [/^karpenter\.sh\/disrupt(?:ed|ion)$/, KARPENTER],
];

export const DO_NOT_DISRUPT = 'karpenter.sh/do-not-disrupt=true';

const KARPENTER_TAINTS = [
  { key: 'karpenter.sh/disrupted', effect: 'NoSchedule' },
  { key: 'karpenter.sh/disruption', value: 'disrupting', effect: 'NoSchedule' },
];

/** Whether `DO_NOT_DISRUPT` can hold a pod's node. Karpenter's drain waits for no pod that tolerates its taint. */
export function canDelayKarpenter(pod: PodFacts | undefined): boolean {
  return !pod?.tolerations?.some(toleration =>
    KARPENTER_TAINTS.some(taint => tolerates(toleration, taint)),
  );
}

/** A node whose pods may be evicted at any time. */
export interface NodeDrain {
  node: string;
  /** Whether the node goes away, with its disks. Otherwise it is only cordoned, and uncordoning it helps. */
  isRemoval: boolean;
  /** Whether Karpenter removes it, which waits for a pod with `DO_NOT_DISRUPT`. */
  isKarpenter: boolean;
  /** Whether it is cordoned, so that `kubectl drain` may be at work. */
  isCordoned: boolean;
  /** The rest of a sentence that begins with the node's name. */
  condition: string;
  evidence: Evidence;
}

/** Whether a taint announces the removal of its node. */
export function isRemovalTaint({ key }: { key: string }): boolean {
  return REMOVAL_TAINTS.some(([pattern]) => pattern.test(key));
}

function removalOf(
  node: NodeFacts,
): { by?: string; field: string; value: string } | undefined {
  for (const [pattern, by] of REMOVAL_TAINTS) {
    const taint = node.taints.find(({ key }) => pattern.test(key));
    if (taint) return { by, field: 'spec.taints', value: taint.key };
  }
  if (!node.deletionTimestamp) return undefined;
  return {
    // Karpenter's finalizer drains a Node that anyone has deleted.
    by: node.labels?.['karpenter.sh/nodepool'] && KARPENTER,
    field: 'metadata.deletionTimestamp',
    value: node.deletionTimestamp,
  };
}

/** @returns `undefined` if the node is neither being drained nor being removed. */
export function drainOf(node: NodeFacts | undefined): NodeDrain | undefined {
  const removal = node && removalOf(node);
  if (!node || !(removal || node.unschedulable)) return undefined;
  const { by, field = 'spec.unschedulable', value = true } = removal ?? {};
  const removed = by ? `is being removed by ${by}` : 'is being deleted';
  return {
    node: node.name,
    isRemoval: removal !== undefined,
    isKarpenter: by === KARPENTER,
    isCordoned: node.unschedulable,
    condition: removal ? removed : 'is cordoned',
    evidence: evidence(`Node/${node.name}`, field, value),
  };
}

/** The drain of the node that a replica's pod is on. */
export function drainUnder(
  { nodes }: AssessContext,
  { pod }: IdentitySlot,
): NodeDrain | undefined {
  return drainOf(nodes.get(pod?.nodeName ?? ''));
}
