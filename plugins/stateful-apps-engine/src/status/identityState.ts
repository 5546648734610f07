import {
  ContainerFacts,
  IdentityView,
  PodFacts,
  StatefulSetFacts,
} from '../common';
import { AssessContext } from './context';
import { timeSince } from './contextQueries';

/** Kubernetes' `isRunningAndReady`. @internal */
export function isReady(pod: PodFacts): boolean {
  return (
    pod.phase === 'Running' &&
    pod.conditions.some(
      condition => condition.type === 'Ready' && condition.status === 'True',
    )
  );
}

/**
 * Whether an unready pod was ready before: its Ready condition changed after
 * its containers started.
 */
export function wasReady(pod: PodFacts): boolean {
  const ready = pod.conditions.find(({ type }) => type === 'Ready');
  const changed = Date.parse(ready?.lastTransitionTime ?? '');
  return pod.containers.every(
    ({ startedAt, init }) => init || changed > Date.parse(startedAt ?? ''),
  );
}

/** Ready for `minReadySeconds` at least. */
export function isAvailable(context: AssessContext, pod: PodFacts): boolean {
  if (!isReady(pod)) return false;
  const { minReadySeconds } = context.set;
  if (minReadySeconds === 0) return true;
  const ready = pod.conditions.find(condition => condition.type === 'Ready');
  const since = timeSince(context, ready?.lastTransitionTime);
  return since !== undefined && since >= minReadySeconds * 1000;
}

/**
 * Whether the controller has observed the latest generation. Until then, the
 * status describes the previous one.
 */
export function isGenerationObserved({
  generation,
  status,
}: StatefulSetFacts): boolean {
  return (status.observedGeneration ?? generation) >= generation;
}

/** What a Go program such as Consul exits with after a panic, or the SIGQUIT of a quorum repair. */
const CRASH_EXIT_CODE = 2;

/** Whether the kubelet restarts a container after its exit or, if it runs, after a crash. */
export function restartsAfterExit({
  restartPolicy,
  restartRules = [],
  exitCode = CRASH_EXIT_CODE,
}: ContainerFacts): boolean {
  return (
    !restartPolicy ||
    (restartPolicy === 'OnFailure' && exitCode !== 0) ||
    restartRules.some(
      ({ operator, exitCodes }) =>
        exitCodes.includes(exitCode) === (operator === 'In'),
    )
  );
}

/** Waiting reasons of a normal container start. */
const STARTING = new Set(['ContainerCreating', 'PodInitializing']);

function containerReason(
  pod: PodFacts,
  matches: (container: ContainerFacts) => boolean,
): { reason?: string; message?: string } | undefined {
  const container = pod.containers.find(
    item => item.reason !== undefined && matches(item),
  );
  return container && { reason: container.reason, message: container.message };
}

/** Whether a replica is about to serve again. An announced wait is too long and too uncertain to count on. */
export function isReturning({
  state,
  wait,
}: Pick<IdentityView, 'state' | 'wait'>): boolean {
  return state === 'healing' && !wait;
}

/**
 * The most relevant reason for an unready pod. In order: a container's waiting
 * error, a failed container, the pod's own reason, scheduling, a starting
 * container.
 */
export function podReason(pod: PodFacts): {
  reason?: string;
  message?: string;
} {
  const unscheduled = pod.conditions.find(
    condition =>
      condition.type === 'PodScheduled' && condition.status === 'False',
  );
  return (
    containerReason(
      pod,
      item => item.state === 'waiting' && !STARTING.has(item.reason!),
    ) ??
    containerReason(
      pod,
      item => item.state === 'terminated' && item.exitCode !== 0,
    ) ??
    (pod.reason ? { reason: pod.reason, message: pod.message } : undefined) ??
    (unscheduled && {
      reason: unscheduled.reason,
      message: unscheduled.message,
    }) ??
    containerReason(pod, item => item.state === 'waiting') ??
    {}
  );
}
