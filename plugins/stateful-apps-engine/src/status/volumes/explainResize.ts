import {
  asSentence,
  ClaimFacts,
  ClaimResizeView,
  Evidence,
  NextStep,
  shellCommand,
  sizeText,
} from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { seenSince, timeSince } from '../contextQueries';
import { evidence } from '../evidence';
import { nextStep, operatorStep } from '../nextStep';
import { THRESHOLDS } from '../thresholds';

/** An unfinished resize of a PVC. */
export interface ResizeFinding extends ClaimResizeView {
  next: NextStep;
  /** When the current phase began. */
  since: string;
  evidence: Evidence[];
}

interface ResizeCase {
  context: AssessContext;
  claim: ClaimFacts;
  /** The replica whose pod mounts the PVC. */
  slot?: IdentitySlot;
  /** For example "The resize of PVC data-0 from 1Gi to 2Gi". */
  subject: string;
  since: string;
}

type Outcome = Pick<
  ResizeFinding,
  'state' | 'isDeferred' | 'sentence' | 'next'
>;

/** Before Kubernetes 1.31, these end in `Failed`. */
const CONTROLLER_GAVE_UP = /^ControllerResize(Infeasible|Failed)$/;
const NODE_GAVE_UP = /^NodeResize(Infeasible|Failed)$/;

/** EBS refuses a change during the previous one, and a fifth in 24 hours. */
const RATE_LIMITED =
  /VolumeModificationRateExceeded|maximum modification rate|IncorrectModificationState|\bOPTIMIZING\b/i;

/** Whether the provider refuses a resize only for now, so that neither another request nor another size helps. */
export function isResizeDeferred(message: string | undefined): boolean {
  return RATE_LIMITED.test(message ?? '');
}

export function conditionOf({ resize }: ClaimFacts, type: string) {
  return resize?.conditions.find(it => it.type === type);
}

/** The driver's own words, without the layers of gRPC around them. */
function quoted(message: string | undefined): string {
  const text = message?.replace(/^.*\bdesc = /, '').trim();
  return text ? ` The storage driver reports: ${asSentence(text)}` : '';
}

function describeCommand({ namespace, name }: ClaimFacts): string {
  return shellCommand`kubectl -n ${namespace} describe pvc ${name}`;
}

function smallerSizeStep(claim: ClaimFacts): NextStep {
  const { namespace, name, actualBytes = 0, requestedBytes = 0 } = claim;
  const sentence = `Request a smaller size that is still above ${sizeText(actualBytes)}. Lowering a request requires Kubernetes 1.32.`;
  if (2 * actualBytes >= requestedBytes) return operatorStep(sentence);
  const patch = JSON.stringify({
    spec: { resources: { requests: { storage: sizeText(2 * actualBytes) } } },
  });
  return operatorStep(
    sentence,
    shellCommand`kubectl -n ${namespace} patch pvc ${name} --type=merge -p ${patch}`,
  );
}

/** The storage provider grows the volume first. */
function controllerPhase(item: ResizeCase): Outcome {
  const { context, claim, subject, since } = item;
  // Before Kubernetes 1.31, only an event has the error.
  const error =
    conditionOf(claim, 'ControllerResizeError') ??
    [...context.inputs.events]
      .reverse()
      .find(
        ({ involved, reason, lastTimestamp = '' }) =>
          involved.uid === claim.uid &&
          reason === 'VolumeResizeFailed' &&
          lastTimestamp >= since &&
          claim.resize?.status !== 'ControllerResizeInProgress',
      );
  const { status = '', allocatedBytes = claim.requestedBytes } =
    claim.resize ?? {};
  if (isResizeDeferred(error?.message)) {
    return {
      state: 'failed',
      isDeferred: true,
      sentence: `${subject} must wait: EBS allows one change of a volume at a time, and four in 24 hours.`,
      next: operatorStep(
        'Only waiting helps, and Kubernetes retries automatically. Free space on the volume meanwhile.',
        describeCommand(claim),
      ),
    };
  }
  if (CONTROLLER_GAVE_UP.test(status)) {
    if (allocatedBytes !== claim.requestedBytes) {
      return {
        state: 'in-progress',
        sentence: `${subject} has not started. The previous request was infeasible.`,
        next: nextStep('The storage provider picks up the new request.'),
      };
    }
    return {
      state: 'failed',
      sentence: `${subject} is infeasible.${quoted(error?.message)}`,
      next: smallerSizeStep(claim),
    };
  }
  if (error) {
    return {
      state: 'failed',
      sentence: `${subject} fails.${quoted(error.message)}`,
      next: operatorStep(
        'Fix the reported error. Kubernetes retries automatically.',
        describeCommand(claim),
      ),
    };
  }
  if ((timeSince(context, since) ?? 0) > THRESHOLDS.notReady) {
    return {
      state: 'failed',
      sentence: `${subject} makes no progress.`,
      next: operatorStep(
        "Check the PVC's events, and that its storage driver runs a resizer. Some drivers expand a volume only while no pod uses it.",
        describeCommand(claim),
      ),
    };
  }
  return {
    state: 'in-progress',
    sentence: `${subject} is in progress.`,
    next: nextStep('The storage provider expands the volume.', since),
  };
}

/**
 * The kubelet then grows the file system. Online and offline expansion look the
 * same at first, so only an error or time shows that a restart is required.
 */
function nodePhase(item: ResizeCase): Outcome {
  const { context, claim, slot, subject, since } = item;
  const error = conditionOf(claim, 'NodeResizeError');
  const failed: Outcome = {
    state: 'failed',
    sentence: `${subject} fails on the node.${quoted(error?.message)}`,
    next: operatorStep(
      "Check the PVC's events and the storage driver's log on the node.",
      describeCommand(claim),
    ),
  };
  if (NODE_GAVE_UP.test(claim.resize?.status ?? '')) return failed;
  if (!slot?.pod) {
    return {
      state: 'in-progress',
      sentence: `${subject} finishes when a pod mounts it.`,
      next: nextStep('The next pod grows the file system.'),
    };
  }
  const createdAt = slot.pod.creationTimestamp ?? '';
  const isNewPod = createdAt > since;
  const start = isNewPod ? createdAt : since;
  const isOverdue = (timeSince(context, start) ?? 0) > THRESHOLDS.pending;
  if (isNewPod && isOverdue) return failed;
  if (isNewPod || !(error || isOverdue)) {
    return {
      state: 'in-progress',
      sentence: `${subject} is in progress.`,
      next: nextStep(
        'The kubelet grows the file system. Most drivers require no restart.',
        start,
        THRESHOLDS.pending,
      ),
    };
  }
  return {
    state: 'needs-restart',
    sentence: `${subject} finishes when the pod is replaced.${quoted(error?.message)}`,
    next: operatorStep(
      `Restart pod ${slot.name} from its menu, which first checks that this is safe. Restarting the container is not enough.`,
    ),
  };
}

/** Why a PVC is smaller than it requests; `undefined` if it is not. */
export function explainResize(
  context: AssessContext,
  claim: ClaimFacts,
): ResizeFinding | undefined {
  const { name, phase, requestedBytes = 0, actualBytes = Infinity } = claim;
  if (phase !== 'Bound' || requestedBytes <= actualBytes) return undefined;
  const slot = context.slots.find(({ pod }) =>
    pod?.volumes.some(it => it.claimName === name),
  );
  const { status = '', conditions = [] } = claim.resize ?? {};
  const onNode = conditionOf(claim, 'FileSystemResizePending');
  const since =
    (onNode ?? conditionOf(claim, 'Resizing') ?? conditions[0])?.since ??
    seenSince(context, ['VolumeResizing', 'VolumeResizeFailed'], slot?.ordinal);
  const [from, to] = [actualBytes, requestedBytes].map(sizeText);
  const subject = `The resize of PVC ${name} from ${from} to ${to}`;
  const item = { context, claim, slot, subject, since };
  const isOnNode = status ? status.startsWith('Node') : onNode !== undefined;
  const object = `PersistentVolumeClaim/${name}`;
  return {
    ...(isOnNode ? nodePhase(item) : controllerPhase(item)),
    since,
    evidence: [
      status
        ? evidence(object, 'status.allocatedResourceStatuses.storage', status)
        : evidence(object, 'status.capacity.storage', from),
      ...conditions
        .slice(-1)
        .map(it =>
          evidence(
            object,
            `status.conditions[${it.type}]`,
            it.message ?? 'True',
            it.since,
          ),
        ),
    ],
  };
}
