import {
  dataVolumesOf,
  GuardResult,
  hasUnlocatedData,
  LossStatement,
  PodFacts,
  shellCommand,
} from '../../../common';
import { keepsData } from '../../../forecast/replicaFacts';
import { isLive, unknownReason } from '../../../status/contextQueries';
import { askToConfirm, findLostHost } from '../../facts/fencing/lostHosts';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { awaitHealthyStep, deletePodsStep } from '../shared/steps';
import { podOf } from '../shared/targets';

/**
 * An unreachable node may still run the pod, so an operator must confirm that
 * its host is off.
 */
export function hostOffGuard(
  { context }: OperationCase,
  pods: readonly PodFacts[],
): GuardResult {
  const [{ nodeName = '' }] = pods;
  const command = shellCommand`kubectl get node ${nodeName}`;
  if (!isLive(context, 'nodes')) {
    return failedGuard(
      'GoneForGood',
      `The pod may still be running on ${nodeName}: ${unknownReason(context, 'nodes')}.`,
      { outcome: 'unknown', command },
    );
  }
  const found = pods.map(pod => ({
    pod,
    ...findLostHost(context, pod.nodeName ?? '', pod.uid),
  }));
  const evidence = found.flatMap(it => it.evidence);
  const open = found.filter(it => !it.saidBy);
  if (open.length === 0) {
    const sentence = `${found[0].saidBy} confirmed that the host of ${nodeName} is permanently off.`;
    return {
      guard: 'GoneForGood',
      outcome: 'pass',
      sentence,
      evidence,
      command,
    };
  }
  const { sentence, ...asked } = askToConfirm(
    context,
    open.map(it => it.host),
  );
  const doubts = open.map(
    ({ pod, host, condition }) =>
      `${pod.name} may still be running on ${host.node}, which ${condition}.`,
  );
  return failedGuard('GoneForGood', [...doubts, sentence].join(' '), {
    ...asked,
    evidence,
  });
}

function estimateDataLoss(
  subject: OperationCase,
  { name, nodeName, ordinal }: PodFacts,
) {
  const identity = subject.identities.get(ordinal ?? -1);
  // The judge states the loss of a Terminating PVC, which need not be on the host.
  const volumes = identity
    ? dataVolumesOf(identity).filter(
        it =>
          !it.claim?.deletionAt || it.claim.pinnedTo?.includes(nodeName ?? ''),
      )
    : [];
  const keeps =
    identity &&
    !identity.volumes.some(
      it => it.content === 'maybe-data' && it.source !== 'container',
    ) &&
    keepsData(subject.context.set, { ...identity, volumes }, 'node') === 'yes';
  if (keeps) return undefined;
  const others = subject.consul?.quorum.leader
    ? ' The other servers have a copy.'
    : '';
  return {
    sentence: hasUnlocatedData({ volumes })
      ? `The volume of ${name} has one replica. If that is on ${nodeName}, its data is lost with the host.${others}`
      : `The data of ${name} on the disks of ${nodeName} is lost with the host.${others}`,
    atLeast: 0,
    replicas: [name],
    hasOtherCopy: Boolean(subject.consul?.quorum.leader),
  } satisfies LossStatement;
}

/**
 * Whether another pod is on a lost node. Waiting for it would block its own
 * force-delete, because an app runs one repair at a time.
 */
function isAnotherHeld({ context }: OperationCase, { uid }: PodFacts): boolean {
  return context.slots.some(
    ({ pod }) =>
      pod?.nodeName &&
      pod.uid !== uid &&
      context.nodes.get(pod.nodeName)?.ready !== 'True',
  );
}

/**
 * Force-deletes a pod on a lost node, so that the StatefulSet can recreate it.
 */
function planReleasePod(
  subject: OperationCase,
  ordinal: number,
): OperationResult {
  const pod = podOf(subject, ordinal);
  if ('guard' in pod) return pod;
  const { name, nodeName = '', namespace } = pod;
  const node = subject.context.nodes.get(nodeName);
  if (!nodeName || node?.ready === 'True') {
    return failedGuard(
      'Applies',
      nodeName
        ? `${nodeName} is ready and terminates its pods itself. If ${name} stays Terminating, check what blocks it, usually a finalizer.`
        : `${name} is not scheduled on a node.`,
      { command: shellCommand`kubectl -n ${namespace} describe pod ${name}` },
    );
  }
  const loss = estimateDataLoss(subject, pod);
  // No server becomes a voter before the quorum repair, which needs this pod
  // deleted first.
  const canBecomeHealthy =
    !subject.consul?.quorumLost && !isAnotherHeld(subject, pod);
  return {
    guards: [hostOffGuard(subject, [pod])],
    why: `Kubernetes does not recreate ${name} until its node confirms that the pod has stopped, and ${nodeName} never will.`,
    ...(loss && { loss }),
    untouched: [
      pod.volumes.some(
        it => subject.context.claims.get(it.claimName ?? '')?.deletionTimestamp,
      )
        ? 'the StatefulSet'
        : 'the StatefulSet and its PVCs',
      'all other pods',
    ],
    steps: () => [
      {
        ...deletePodsStep([pod], {
          isForced: true,
          sentence: `Force-delete pod ${name} on its unreachable node ${nodeName}.`,
        }),
        isPointOfNoReturn: true,
      },
      ...(canBecomeHealthy
        ? [
            awaitHealthyStep(subject, {
              pod: subject.servers.find(it => it.ordinal !== ordinal)?.name,
            }),
          ]
        : []),
    ],
  };
}

export const releasePodPlanner = definePlanner('release-pod', {
  needs: [],
  activity: 'Force-deleting a pod',
  plan: (subject, { ordinal }) => planReleasePod(subject, ordinal),
  result: ({ ref }, { ordinal }) => `Force-deleted pod ${ref.name}-${ordinal}.`,
});
