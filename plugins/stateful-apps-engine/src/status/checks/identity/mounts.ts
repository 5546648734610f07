import { EventFacts, shellCommand } from '../../../common';
import { podDeletionWarning } from '../../losses/deletionCost';
import { operatorStep } from '../../nextStep';
import { nodesOfVolumes } from '../../placement/scheduler';
import { THRESHOLDS } from '../../thresholds';
import { messageEvidence, quoteDriver } from '../../waits/events';
import { findWait } from '../../waits/findWait';
import { stalledProgress } from '../consul/memberState';
import { IdentityCase, IdentityCheck } from '../IdentityCheck';
import { KubernetesReason } from '../ReplicaReason';

/**
 * A pod on a node that its volume excludes, or a pod that it keeps off that node.
 * The scheduler does not check a PVC that binds to a reserved volume just as the
 * node is chosen, as in a restore or a rescue.
 */
export const checkMisplaced: IdentityCheck = ({ context, slot }) => {
  if (slot.pod?.phase !== 'Pending') return undefined;
  const failures = context.inputs.events.filter(it =>
    it.message.includes('NodeAffinity check failed'),
  );
  for (const failure of failures) {
    const stray = context.slots.find(
      it => it.pod?.uid === failure.involved.uid,
    );
    if (stray?.pod?.phase !== 'Pending' || stray.pod.deletionTimestamp)
      continue;
    const { name, nodeName } = stray.pod;
    const isKeptOff =
      !slot.pod.nodeName &&
      nodesOfVolumes(context, slot)?.some(it => it.name === nodeName);
    if (stray !== slot && !isKeptOff) continue;
    return {
      state: 'needs-person',
      mode: 'VolumeUnavailable',
      reason: failure.reason as KubernetesReason,
      isOutsideTemplate: true,
      sentence: `Pod ${name} is on ${nodeName}, where its volume cannot be mounted.${
        isKeptOff ? ' It may keep this replica off that node.' : ''
      }`,
      next: operatorStep(
        `${podDeletionWarning(context, stray)}Delete pod ${name}, so that it is scheduled again. Keep its PVCs.`,
        shellCommand`kubectl -n ${context.set.namespace} delete pod ${name}`,
      ),
      evidence: messageEvidence(failure),
    };
  }
  return undefined;
};

const FAILURES = new Set(['FailedAttachVolume', 'FailedMount']);

/** The volumes that an event of the kubelet or the attach controller blames. */
const BLAMED = /for volume "([^"]+)"|unmounted volumes=\[([^\]]*)\]/;
const MISSING_SOURCE = /(?:configmap|secret) "|hostPath type check failed/;

/** Whether a failure concerns a PVC of this replica alone, or the token that the kubelet adds. */
function isOwnVolume(
  { context: { set, claims }, slot }: IdentityCase,
  { reason, message }: EventFacts,
): boolean {
  const own = set.claimTemplates.flatMap(({ name }) => [
    name,
    claims.get(`${name}-${slot.name}`)?.volumeName,
  ]);
  const [, one, several] = BLAMED.exec(message) ?? [];
  const blamed = (one ?? several)?.split(' ');
  return blamed
    ? blamed.every(it => own.includes(it) || it.startsWith('kube-api-access-'))
    : reason === 'FailedAttachVolume';
}

/** A bound volume that cannot be attached or mounted. */
export const checkMounts: IdentityCheck = item => {
  const { context, slot } = item;
  const { pod } = slot;
  if (pod?.phase !== 'Pending') return undefined;
  const { forMs, events } = stalledProgress(context, pod);
  if (forMs < THRESHOLDS.pending) return undefined;
  // The attach controller reports a volume that is attached elsewhere only once.
  const failure =
    (pod.nodeName && findWait(pod, context.inputs, context.now)?.event) ||
    events.findLast(({ reason }) => FAILURES.has(reason));
  if (!failure) return undefined;
  return {
    state: 'needs-person',
    mode: 'VolumeUnavailable',
    reason: failure.reason as KubernetesReason,
    isOutsideTemplate: isOwnVolume(item, failure),
    sentence: `A volume cannot be attached or mounted on node ${pod.nodeName}: ${quoteDriver(failure.message)}`,
    next: operatorStep(
      MISSING_SOURCE.test(failure.message)
        ? 'Create what the volume refers to, or correct the volume in the pod template.'
        : 'Check that the volume is detached from its previous node, and that its storage server is reachable.',
    ),
    evidence: messageEvidence(failure),
  };
};
