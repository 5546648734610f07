import { cleanText, PodFacts, shellCommand } from '../../../common';
import { matchCause } from '../../causes/CAUSES';
import { seenSince, timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { isAvailable, isReady, podReason } from '../../identityState';
import { nextStep, operatorStep } from '../../nextStep';
import { EXPECTED_DURATIONS, THRESHOLDS } from '../../thresholds';
import { returnMode } from '../consul/memberFailureModes';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';
import { KubernetesReason } from '../ReplicaReason';

function ended(item: IdentityCase, pod: PodFacts): IdentityVerdict {
  const reason = (pod.reason ?? `Pod${pod.phase}`) as KubernetesReason;
  return {
    state: 'healing',
    mode: returnMode(item),
    reason,
    sentence: `The pod has terminated (${pod.reason ?? pod.phase}) and will be replaced.`,
    next: nextStep(
      'The new pod starts.',
      seenSince(item.context, [reason], item.slot.ordinal),
      EXPECTED_DURATIONS.podStart,
    ),
    evidence: [evidence(`Pod/${pod.name}`, 'status.phase', pod.phase)],
  };
}

function starting(item: IdentityCase, pod: PodFacts): IdentityVerdict {
  const { reason } = podReason(pod);
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: 'Starting',
    sentence: `The pod is starting${reason ? ` (${reason})` : ''}.`,
    next: nextStep(
      'The containers start.',
      pod.creationTimestamp,
      EXPECTED_DURATIONS.podStart,
    ),
    evidence: [evidence(`Pod/${pod.name}`, 'status.phase', pod.phase)],
  };
}

const PROBE_FAILED =
  /^(?:Readiness|Startup) probe (?:failed|errored)\b[^:]*: *\S/;
const QUOTED_LENGTH = 300;

/** The logs permission protects the output. These patterns only keep obvious credentials off a shared screen. */
const SECRETS = [
  /(command )".*"/g,
  // A shell's trace has the whole command line.
  /( \++ ).*/g,
  /(:\/\/|\s)[^\s/]+:[^\s/]+(?=@)/g,
  /(\?)[^\s"]+/g,
  /(Bearer |Basic | --(?:user|pass\w*|token|auth)[ =]| -[apu] ?)\S+/gi,
  /((?:pass\w*|pwd|auth|secret|token|key)['"]? ?[=:] ?)\S+/gi,
  /()(?=[\w+=-]*\d)[\w+=-]{32,}/g,
];

/** The kubelet's last report of this pod's failing probe, which has the probe's output. */
function quoteProbe(
  { context }: IdentityCase,
  { uid }: PodFacts,
): string | undefined {
  const event = context.inputs.events.findLast(
    ({ reason, involved, message }) =>
      reason === 'Unhealthy' &&
      involved.uid === uid &&
      PROBE_FAILED.test(message),
  );
  // A known cause is named in the plugin's own words instead.
  if (!event || matchCause(event.message, context.set.app.kind))
    return undefined;
  const output = SECRETS.reduce(
    (text, secret) => text.replace(secret, '$1…'),
    event.message.replace(/\s+/g, ' ').trim(),
  );
  return cleanText(output, QUOTED_LENGTH);
}

function notReady(item: IdentityCase, pod: PodFacts): IdentityVerdict {
  const condition = pod.conditions.find(each => each.type === 'Ready');
  const since = timeSince(item.context, condition?.lastTransitionTime) ?? 0;
  const { reason } = podReason(pod);
  const stuck = since > THRESHOLDS.notReady;
  return {
    state: stuck ? 'needs-person' : 'healing',
    mode: stuck ? 'NotReady' : returnMode(item),
    reason: 'NotReady',
    sentence: `The pod is running but ${
      stuck
        ? `has not been ready for ${Math.round(since / 60_000)} minutes`
        : 'not ready'
    }${reason ? ` (${reason})` : ''}.`,
    probeOutput: quoteProbe(item, pod),
    next: stuck
      ? operatorStep(
          'Check why the readiness probe fails.',
          shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
        )
      : nextStep(
          'Waiting for the readiness probe to pass.',
          condition?.lastTransitionTime,
        ),
    evidence: [
      evidence(
        `Pod/${pod.name}`,
        'status.conditions[Ready]',
        condition?.status ?? 'not set',
        condition?.lastTransitionTime,
      ),
    ],
  };
}

/** A pod that the StatefulSet does not count as available yet. */
export const checkPodReady: IdentityCheck = item => {
  const { context, slot } = item;
  const { pod } = slot;
  if (!pod) return undefined;
  switch (pod.phase) {
    case 'Succeeded':
    case 'Failed':
      return ended(item, pod);
    case 'Pending':
      return starting(item, pod);
    case 'Running':
      break;
    default:
      return {
        state: 'unknown',
        mode: 'NodeLost',
        reason: 'PhaseUnknown',
        sentence: "Kubernetes reports the pod's phase as Unknown.",
        next: operatorStep(
          "Check the pod's events and its node.",
          shellCommand`kubectl -n ${pod.namespace} describe pod ${pod.name}`,
        ),
        evidence: [evidence(`Pod/${pod.name}`, 'status.phase', pod.phase)],
      };
  }
  if (!isReady(pod)) return notReady(item, pod);
  if (isAvailable(context, pod)) return undefined;
  const { minReadySeconds, name } = context.set;
  const ready = pod.conditions.find(each => each.type === 'Ready');
  return {
    state: 'healing',
    mode: returnMode(item),
    reason: 'NotAvailable',
    sentence: `The pod has been ready for less than ${minReadySeconds} s (minReadySeconds).`,
    next: nextStep(
      'The pod becomes available after that time.',
      ready?.lastTransitionTime,
      minReadySeconds * 1000,
    ),
    evidence: [
      evidence(`StatefulSet/${name}`, 'spec.minReadySeconds', minReadySeconds),
    ],
  };
};
