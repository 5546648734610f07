import { isLive, unknownReason } from '../../assess/contextQueries';
import { keepsData } from '../../forecast/replicaFacts';
import { shellCommand } from '../../lib/shell';
import { GuardResult, LossStatement, PodFacts } from '../../model';
import { findLostHost } from '../consul/fencing/lostHosts';
import { failedGuard, OperationCase, OperationResult } from './OperationCase';
import { awaitHealthyStep, deletePodsStep } from './steps';
import { podOf } from './targets';

/** A node that does not answer may still run the pod. That its machine is off only a person can know. */
function isOff({ context }: OperationCase, { uid, nodeName = '' }: PodFacts) {
  const command = shellCommand`kubectl get node ${nodeName}`;
  if (!isLive(context, 'nodes')) {
    return failedGuard(
      'GoneForGood',
      `The pod may still be running on ${nodeName}: ${unknownReason(
        context,
        'nodes',
      )}.`,
      { outcome: 'unknown', command },
    );
  }
  const { saidBy, advice, ...machine } = findLostHost(context, nodeName, uid);
  return saidBy
    ? ({
        guard: 'GoneForGood',
        outcome: 'pass',
        sentence: `${saidBy} confirmed that the host of ${nodeName} is permanently off.`,
        evidence: machine.evidence,
        command,
      } satisfies GuardResult)
    : failedGuard(
        'GoneForGood',
        `The pod may still be running on ${nodeName}, which ${advice}.`,
        machine,
      );
}

function estimateDataLoss(
  subject: OperationCase,
  { name, nodeName, ordinal }: PodFacts,
) {
  const identity = subject.identities.get(ordinal ?? -1);
  const keeps =
    identity && keepsData(subject.context.set, identity, 'node') === 'yes';
  if (keeps) return undefined;
  const others = subject.consul?.quorum.leader
    ? ' The other servers have a copy.'
    : '';
  return {
    sentence: `The data of ${name} on the disks of ${nodeName} is lost with the host.${others}`,
    atLeast: 0,
    replicas: [name],
    hasOtherCopy: Boolean(subject.consul?.quorum.leader),
  } satisfies LossStatement;
}

/** To wait for it would keep back its own release, as an app has one repair at a time. */
function isAnotherHeld({ context }: OperationCase, { uid }: PodFacts): boolean {
  return context.slots.some(
    ({ pod }) =>
      pod?.nodeName &&
      pod.uid !== uid &&
      context.nodes.get(pod.nodeName)?.ready !== 'True',
  );
}

/** A pod that a lost node holds is let go, so that its identity gets another one. @internal */
export function planReleasePod(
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
  // Nobody votes again before the quorum is repaired, for which this pod has to go first.
  const canBeWhole =
    !subject.consul?.quorumLost && !isAnotherHeld(subject, pod);
  return {
    guards: [isOff(subject, pod)],
    why: `Kubernetes does not recreate ${name} until its node confirms that the pod has stopped, and ${nodeName} never will.`,
    ...(loss && { loss }),
    untouched: ['the StatefulSet and its PVCs', 'all other pods'],
    steps: () => [
      {
        ...deletePodsStep([pod], {
          isForced: true,
          sentence: `Force-delete pod ${name} on its unreachable node ${nodeName}.`,
        }),
        isPointOfNoReturn: true,
      },
      ...(canBeWhole
        ? [
            awaitHealthyStep(subject, {
              pod: subject.servers.find(it => it.ordinal !== ordinal)?.name,
            }),
          ]
        : []),
    ],
  };
}
