import {
  FailureMode,
  listFirst,
  namedClaims,
  NodeFacts,
} from '../../../common';
import { AssessContext, IdentitySlot } from '../../context';
import { timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { hostOffConfirmations } from '../../hostsOff';
import { isReady } from '../../identityState';
import { remainingCopies } from '../../losses/deletionCost';
import { nextStep, operatorStep } from '../../nextStep';
import { drainOf } from '../../placement/nodeDrain';
import { admits } from '../../placement/placement';
import { nodesOfVolumes } from '../../placement/scheduler';
import { servingElsewhere } from '../../replication/siblings';
import { THRESHOLDS } from '../../thresholds';
import { missingClaimIn } from '../../waits/events';
import { returnMode } from '../consul/memberFailureModes';
import { IdentityCase, IdentityCheck } from '../IdentityCheck';
import { KubernetesReason } from '../ReplicaReason';

const BRING_BACK =
  'Bring back the node that holds the volume. Or delete the PVC, which discards its data; the next pod starts empty.';

const ADD_NODE = 'Add a node, or bring back a missing one.';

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
    `${ADD_NODE} If you let two replicas share a node, one node failure stops both.`,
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

const ADD_NEW_NODE =
  'Add a new node. Wipe the Consul data of a lost host before you start it again: its old server can cause a split brain.';

/** Whether a missing host may have a server that a repair excludes. `leftOut` has only repairs that have ended. */
function hasGivenUpHost(context: AssessContext): boolean {
  const { set, inputs, nodes } = context;
  return (
    set.app.kind === 'consul' &&
    (Boolean(inputs.leftOut?.length) ||
      hostOffConfirmations(context).some(
        it => nodes.get(it.node)?.ready !== 'True',
      ))
  );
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

const KEEP = 'Keep the PVC: its data is still there.';

interface OwnCause {
  mode: FailureMode;
  why: string;
  remedy: string;
  until?: string;
  /** Set if no other node can take the pod, so waiting does not help. */
  needsUncordon?: boolean;
}

/** Uncordoning does not stop the removal of a node. */
function causeOnLeavingNode(node: NodeFacts, isLocal: boolean) {
  return {
    mode: 'VolumeUnavailable' as const,
    why: `Its volume ${isLocal ? 'is' : 'can be mounted'} on ${node.name}, which ${drainOf(node)?.condition}.`,
    remedy: isLocal
      ? `Copy the data from the disk of ${node.name} now: it is lost with the node.`
      : `Add a node in the volume's zone. ${KEEP}`,
  };
}

/**
 * The scheduler blames a volume for every node that it excludes. If a node that
 * it allows is up, the cause is whatever keeps the pod off that node.
 */
function causeOnOwnNode(
  { context, slot, view }: IdentityCase,
  message: string,
): OwnCause | undefined {
  const nodes = nodesOfVolumes(context, slot);
  const areBound = view.volumes.every(
    ({ claim }) => !claim || (claim.phase === 'Bound' && !claim.deletionAt),
  );
  if (!nodes || !areBound) return undefined;
  const isLocal = view.volumes.some(
    it => it.claim && it.survival !== 'survives-pod',
  );
  if (nodes.length === 0) {
    return isLocal
      ? undefined
      : {
          mode: 'VolumeUnavailable',
          why: 'No Ready node is known that can mount its volume.',
          remedy: `${hasGivenUpHost(context) ? 'Add a new' : 'Add or bring back a'} node in the volume's zone. Keep the PVC: the volume does not depend on one node.`,
        };
  }
  const staying = nodes.filter(it => !drainOf(it)?.isRemoval);
  if (staying.length === 0) return causeOnLeavingNode(nodes[0], isLocal);
  const open = staying.filter(it => !it.unschedulable);
  const names = (open.length > 0 ? open : staying).map(it => it.name);
  const name = listFirst(names);
  const where = `Its volume ${isLocal ? 'is' : 'can be mounted'} on ${name}`;
  const [is, does] = names.length > 1 ? ['are', 'do'] : ['is', 'does'];
  if (open.length === 0) {
    return {
      mode: 'VolumeUnavailable',
      why: `${where}, which ${is} cordoned.`,
      remedy: `Uncordon ${name}. ${KEEP}`,
      until: `${names[0]} is uncordoned${isLocal ? '' : ', or a node is added in its zone'}`,
      needsUncordon: isLocal,
    };
  }
  const neighbors = open.map(
    node =>
      admits(node, slot.pod?.tolerations) &&
      context.slots.find(({ pod }) => pod?.nodeName === node.name)?.name,
  );
  if (/pods? anti-affinity/i.test(message) && neighbors.every(Boolean)) {
    return {
      mode: 'PendingByAntiAffinity',
      why: `${where}, where pod anti-affinity does not allow it beside ${neighbors[0]}.`,
      remedy: `Make the anti-affinity preferred instead of required, or roll back the pod template. ${
        isLocal
          ? 'Another node does not help.'
          : "Another node in the volume's zone may help too."
      }`,
    };
  }
  return {
    mode: 'Unschedulable',
    why: `${where}, which ${is} up but ${does} not fit the pod.`,
    remedy: `Check the free resources, taints and labels of ${name}${
      isLocal ? '' : ", or add a node in the volume's zone"
    }. ${KEEP}`,
  };
}

/** A missing PVC that a pod template names, and that no StatefulSet creates. */
function causeInTemplate(
  { context: { set }, slot }: IdentityCase,
  message: string,
): OwnCause | undefined {
  const claim = missingClaimIn(message);
  if (!claim || claim.endsWith(`-${slot.name}`)) return undefined;
  return {
    // If the template has been corrected, only the outdated pod is at fault.
    mode: namedClaims(set).includes(claim)
      ? 'VolumeUnavailable'
      : 'Unschedulable',
    why: 'Its pod template names that PVC.',
    remedy: `Create PVC ${claim}, or correct its name in the pod template.`,
  };
}

function safeRemedy({ context, slot }: IdentityCase, remedy: string): string {
  if (remedy === BRING_BACK) return volumeRemedy(context, slot);
  return hasGivenUpHost(context)
    ? remedy.replace(ADD_NODE, ADD_NEW_NODE)
    : remedy;
}

/** A pod that cannot be scheduled. */
export const checkScheduled: IdentityCheck = item => {
  const { context, slot } = item;
  const condition = slot.pod?.conditions.find(
    each => each.type === 'PodScheduled' && each.status === 'False',
  );
  if (!condition) return undefined;
  const since = timeSince(context, condition.lastTransitionTime) ?? 0;
  const message = condition.message ?? condition.reason ?? 'no reason reported';
  const cause = CAUSES.find(([words]) => words.test(message));
  const inTemplate = causeInTemplate(item, message);
  const own =
    BINDING_FAILED.test(message) || isExcluded(context, slot)
      ? inTemplate
      : (inTemplate ?? causeOnOwnNode(item, message));
  const [usualMode, usualRemedy] = cause ? [cause[1], cause[2]] : OTHER;
  const { mode = usualMode, remedy = usualRemedy } = own ?? {};
  const isDown =
    context.set.app.kind !== 'consul' &&
    context.slots.every(it => !it.pod || !isReady(it.pod)) &&
    servingElsewhere(context) === 0;
  const isStuck =
    since > THRESHOLDS.unschedulable || (isDown && own?.needsUncordon);
  const [trouble, outlook] = BINDING_FAILED.test(message)
    ? ['The volume could not be bound', 'The scheduler retries.']
    : [
        'The pod cannot be scheduled',
        own?.until
          ? `The pod starts once ${own.until}.`
          : 'A node may become available or be added.',
      ];
  return {
    state: isStuck ? 'needs-person' : 'healing',
    mode: isStuck ? mode : returnMode(item),
    reason: (condition.reason ?? 'Unschedulable') as KubernetesReason,
    sentence: `${trouble}: ${firstSentence(message)}${own ? ` ${own.why}` : ''}`,
    isOutsideTemplate: mode === 'VolumeUnavailable' && !inTemplate,
    ...(isDown && own?.until && { downUntil: own.until }),
    next: isStuck
      ? operatorStep(safeRemedy(item, remedy))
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
