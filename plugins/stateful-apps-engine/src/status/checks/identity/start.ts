import {
  asSentence,
  EventFacts,
  PodFacts,
  publicMessage,
  shellCommand,
} from '../../../common';
import { AssessContext } from '../../context';
import { eventEvidence, evidence } from '../../evidence';
import { podReason } from '../../identityState';
import { logsCommand, operatorStep } from '../../nextStep';
import { THRESHOLDS } from '../../thresholds';
import { stalledProgress } from '../consul/memberState';
import { IdentityCheck, IdentityVerdict } from '../IdentityCheck';

/** The kubelet's event for a failed pod sandbox, usually a network problem. */
const NO_SANDBOX = 'FailedCreatePodSandBox';

function withoutSandbox(pod: PodFacts, failure: EventFacts): IdentityVerdict {
  return {
    state: 'needs-person',
    mode: 'ContainerFails',
    reason: NO_SANDBOX,
    isOutsideTemplate: true,
    sentence: `The pod sandbox cannot be created on node ${pod.nodeName}: ${failure.message}`,
    next: operatorStep(
      "Fix the reported error, usually the node's pod network (CNI). Kubernetes retries automatically.",
    ),
    evidence: [eventEvidence(failure)],
  };
}

function notStarted(
  context: AssessContext,
  pod: PodFacts,
  forMs: number,
  last: EventFacts | undefined,
): IdentityVerdict {
  const running = pod.containers.findLast(
    ({ init, state, ready }) => init && state === 'running' && !ready,
  );
  const why = running
    ? `init container ${running.name} is still running`
    : ((last && publicMessage(last)) ??
      podReason(pod).reason ??
      'no reason reported');
  return {
    state: 'needs-person',
    mode: 'NotReady',
    reason: 'NotStarted',
    sentence: `The pod has made no progress for ${Math.round(forMs / 60_000)} minutes: ${asSentence(why)}`,
    next: running
      ? operatorStep(
          "Check the init container's log.",
          logsCommand(context, pod.name, { container: running.name }),
        )
      : operatorStep(
          "Check the pod's events.",
          shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
        ),
    evidence: [
      running
        ? evidence(
            `Pod/${pod.name}`,
            `status.initContainerStatuses[${running.name}].state`,
            running.state,
            running.startedAt,
          )
        : evidence(`Pod/${pod.name}`, 'status.phase', pod.phase),
    ],
  };
}

/** A scheduled pod whose containers do not start. */
export const checkStart: IdentityCheck = ({ context, slot }) => {
  const { pod } = slot;
  if (pod?.phase !== 'Pending') return undefined;
  const { forMs, events } = stalledProgress(context, pod);
  const failure = events.findLast(({ reason }) => reason === NO_SANDBOX);
  if (failure && forMs > THRESHOLDS.pending)
    return withoutSandbox(pod, failure);
  // The kubelet aborts and reports a stalled image pull itself.
  const isPulling = events.at(-1)?.reason === 'Pulling';
  return forMs > THRESHOLDS.notReady && !isPulling
    ? notStarted(context, pod, forMs, events.at(-1))
    : undefined;
};
