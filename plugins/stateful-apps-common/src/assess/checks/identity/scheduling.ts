import { FailureMode } from '../../../model';
import { returnMode } from '../../consul/checks/memberFailureModes';
import { AssessContext, IdentitySlot } from '../../context';
import { timeSince } from '../../contextQueries';
import { remainingCopies } from '../../deletionCost';
import { admits } from '../../placement';
import { THRESHOLDS } from '../../thresholds';
import { namedClaims } from '../../volumes/sharedVolumes';
import { evidence } from '../check';
import { nextStep, operatorStep } from '../nextStep';
import { IdentityCase, IdentityCheck } from './IdentityCheck';
import { KubernetesReason } from './ReplicaReason';

const BRING_BACK =
  'Bring back the node that holds the volume. Or delete the PVC, which discards its data; the next pod starts empty.';

/** These scheduler phases run after a node was found. */
const BINDING_FAILED = /running (Reserve|PreBind) plugin "VolumeBinding"/;

/** Patterns in the scheduler's message, most actionable first. */
const CAUSES: Array<[RegExp, FailureMode, string]> = [
  [
    /volume node affinity|PersistentVolume's node affinity|unbound immediate PersistentVolumeClaims|persistentvolumeclaim "[^"]*" (not found|is being deleted)/i,
    'VolumeUnavailable',
    BRING_BACK,
  ],
  [BINDING_FAILED, 'VolumeUnavailable', 'Check the storage provisioner.'],
  [
    /pod anti-affinity/i,
    'PendingByAntiAffinity',
    'Add a node, or bring back a missing one. If you let two replicas share a node, one node failure stops both.',
  ],
];
const ONLY_COPY =
  'Deleting the PVC would destroy what may be the only copy of its data. Bring back the node that holds the volume. Delete the PVC only if that is impossible; the next pod then starts empty.';
const EXCLUDED =
  'Delete the PVC, which discards its data; the next pod starts empty. Do not bring back the node that holds the volume: a repair excluded the server whose data is there.';
const OTHER: [FailureMode, string] = [
  'Unschedulable',
  'Add a node that fits the pod, or lower the requirements in the pod template.',
];

/** Drops the scheduler's trailing notes on preemption and claims. */
function firstSentence(message: string): string {
  const end = message.indexOf('. ');
  return end < 0 ? message : message.slice(0, end + 1);
}

/**
 * Whether a repair excluded this replica's last server, which must never start
 * with its data again.
 */
function isExcluded(
  { inputs: { history, leftOut } }: AssessContext,
  { ordinal }: IdentitySlot,
): boolean {
  const last = history.findLast(it => it.ordinal === ordinal && it.from.nodeId);
  return leftOut?.includes(last?.from.nodeId ?? '') ?? false;
}

/** Deleting a PVC helps only if the StatefulSet recreates it, and is safe only if no other pod uses it. */
function volumeRemedy(context: AssessContext, slot: IdentitySlot): string {
  const { set } = context;
  const hasCopy = remainingCopies(context, [slot]).length > 0;
  const remedy =
    (isExcluded(context, slot) && EXCLUDED) ||
    (hasCopy ? BRING_BACK : ONLY_COPY);
  const named = namedClaims(set).join(', ');
  if (!named) return remedy;
  const keep = `Do not delete PVC ${named}: the pod template names it, so other pods may use it and nothing recreates it.`;
  if (set.claimTemplates.length > 0) return `${remedy} ${keep}`;
  return remedy === EXCLUDED
    ? `Do not bring back the node that holds the volume: a repair excluded the server whose data is there. Give the pod an empty volume. ${keep}`
    : `Check that PVC ${named} exists and is bound, and that the node of its volume is schedulable. ${keep}`;
}

/**
 * The scheduler blames a local volume for every other node. If the volume's own
 * node is up, the cause is whatever keeps the pod off that node.
 */
function causeOnOwnNode(
  { context, view }: IdentityCase,
  message: string,
): { mode: FailureMode; why: string; remedy: string } | undefined {
  const [name, ...others] = new Set(
    view.volumes.flatMap(({ claim }) => claim?.pinnedTo ?? []),
  );
  const node = context.nodes.get(name);
  const areBound = view.volumes.every(
    ({ claim }) => !claim || (claim.phase === 'Bound' && !claim.deletionAt),
  );
  if (node?.ready !== 'True' || others.length > 0 || !areBound)
    return undefined;
  if (node.unschedulable) {
    return {
      mode: 'VolumeUnavailable',
      why: `Its volume is on ${name}, which is cordoned.`,
      remedy: `Uncordon ${name}. Keep the PVC: its data is still there.`,
    };
  }
  if (
    /pod anti-affinity|pods anti-affinity/i.test(message) &&
    admits(
      node,
      context.slots.find(it => it.name === view.name)?.pod?.tolerations,
    )
  ) {
    const sibling = context.slots.find(({ pod }) => pod?.nodeName === name);
    if (sibling)
      return {
        mode: 'PendingByAntiAffinity',
        why: `Its volume is on ${name}, where pod anti-affinity does not allow it beside ${sibling.name}.`,
        remedy:
          'Make the anti-affinity preferred instead of required, or roll back the pod template. Another node does not help.',
      };
  }
  return {
    mode: 'Unschedulable',
    why: `Its volume is on ${name}, which is up but does not fit the pod.`,
    remedy: `Check the free resources, taints and labels of ${name}. Keep the PVC: its data is still there.`,
  };
}

/** A pod that cannot be scheduled. @internal */
export const checkScheduled: IdentityCheck = item => {
  const { context, slot } = item;
  const condition = slot.pod?.conditions.find(
    each => each.type === 'PodScheduled' && each.status === 'False',
  );
  if (!condition) return undefined;
  const since = timeSince(context, condition.lastTransitionTime) ?? 0;
  const message = condition.message ?? condition.reason ?? 'no reason reported';
  const cause = CAUSES.find(([words]) => words.test(message));
  const own =
    BINDING_FAILED.test(message) || isExcluded(context, slot)
      ? undefined
      : causeOnOwnNode(item, message);
  const mode = own?.mode ?? cause?.[1] ?? OTHER[0];
  const remedy = own?.remedy ?? cause?.[2] ?? OTHER[1];
  const isStuck = since > THRESHOLDS.unschedulable;
  const [trouble, outlook] = BINDING_FAILED.test(message)
    ? ['The volume could not be bound', 'The scheduler retries.']
    : [
        'The pod cannot be scheduled',
        'A node may become available or be added.',
      ];
  return {
    state: isStuck ? 'needs-person' : 'healing',
    mode: isStuck ? mode : returnMode(item),
    reason: (condition.reason ?? 'Unschedulable') as KubernetesReason,
    sentence: `${trouble}: ${firstSentence(message)}${
      own ? ` ${own.why}` : ''
    }`,
    next: isStuck
      ? operatorStep(
          remedy === BRING_BACK ? volumeRemedy(context, slot) : remedy,
        )
      : nextStep(
          outlook,
          condition.lastTransitionTime,
          THRESHOLDS.unschedulable,
        ),
    evidence: [
      evidence(
        `Pod/${slot.name}`,
        'status.conditions[PodScheduled]',
        message,
        condition.lastTransitionTime,
      ),
    ],
  };
};
