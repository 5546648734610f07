import {
  ContainerFacts,
  FailureMode,
  NextStep,
  PULL_FAILURES,
} from '../../../common';
import { timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { podDeletionWarning } from '../../losses/deletionCost';
import { logsCommand, operatorStep } from '../../nextStep';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';
import { KubernetesReason } from '../ReplicaReason';

/** Container waiting reasons that do not clear with time. */
const FAILURES = new Map<string, [FailureMode, string]>([
  ['CrashLoopBackOff', ['CrashLoopBackOff', 'keeps crashing']],
  ...[...PULL_FAILURES].map<[string, [FailureMode, string]]>(
    ([reason, problem]) => [reason, ['ImagePullBackOff', problem]],
  ),
  [
    'CreateContainerConfigError',
    ['ContainerFails', 'has missing or invalid configuration'],
  ],
  ['CreateContainerError', ['ContainerFails', 'cannot be created']],
  ['RunContainerError', ['ContainerFails', 'cannot be started']],
]);

function remedyOf(
  { context, slot }: IdentityCase,
  mode: FailureMode,
  { name, image, reason }: ContainerFacts,
): NextStep {
  switch (mode) {
    case 'CrashLoopBackOff':
      return operatorStep(
        "Check the previous container's log.",
        logsCommand(context, slot.name, { container: name, previous: true }),
      );
    case 'ImagePullBackOff':
      return operatorStep(
        reason === 'ImageInspectError'
          ? `Name the image ${image} with its registry, because CRI-O can reject a short name. For new apps, set statefulApps.create.defaultImages.`
          : `Correct the image ${image}, or make sure that the node can pull it.`,
      );
    default:
      return operatorStep(
        'Fix the reported error. Kubernetes retries automatically.',
      );
  }
}

const LOOP = 'CrashLoopBackOff';

/** The most useful detail. The runtime's full message is in the evidence. */
function detailsOf(
  mode: FailureMode,
  { image, message, exitCode, lastTermination, reason }: ContainerFacts,
): string {
  const code = exitCode ?? lastTermination?.exitCode;
  switch (mode) {
    case LOOP:
      if ([reason, lastTermination?.reason].includes('OOMKilled'))
        return '; it last ran out of memory (OOMKilled)';
      return code === undefined ? '' : `; the last exit code was ${code}`;
    case 'ImagePullBackOff':
      return `: ${image}`;
    default:
      return message ? `: ${message}` : '';
  }
}

/**
 * Why a container does not start. Between back-offs it briefly runs or is
 * terminated; that counts as the same crash loop until it has run for
 * `THRESHOLDS.stable`.
 */
function failureReason(
  { context, slot }: IdentityCase,
  container: ContainerFacts,
): string | undefined {
  const { state, reason, startedAt } = container;
  if (state === 'waiting') return reason;
  const last = context.inputs.previous?.identities.find(
    ({ ordinal }) => ordinal === slot.ordinal,
  );
  const wasLooping =
    last?.reason === LOOP || last?.reason === 'RejoinAgeExceeded';
  if (!wasLooping || container.restartCount === 0) return undefined;
  const runs = timeSince(context, startedAt) ?? 0;
  return state === 'terminated' || runs < THRESHOLDS.stable ? LOOP : undefined;
}

const RESTART_MS = 60_000;

/** A container that stays terminated, while the others keep the pod from being replaced. */
function stopped({ context, slot }: IdentityCase): IdentityVerdict | undefined {
  const { pod, name, ordinal } = slot;
  if (pod?.phase !== 'Running') return undefined;
  const ready = pod.conditions.find(({ type }) => type === 'Ready');
  const container = pod.containers.find(
    ({ init, sidecar, state, finishedAt = ready?.lastTransitionTime }) =>
      (!init || sidecar) &&
      state === 'terminated' &&
      (timeSince(context, finishedAt) ?? 0) > RESTART_MS,
  );
  if (!container) return undefined;
  const { exitCode = 'unknown', reason, finishedAt } = container;
  const warning = podDeletionWarning(context, slot);
  return {
    state: 'needs-person',
    mode: 'ContainerFails',
    reason: 'ContainerStopped',
    sentence: `Container ${container.name} exited with code ${exitCode}${reason === 'OOMKilled' ? ' (OOMKilled)' : ''}, and Kubernetes has not restarted it.`,
    next: operatorStep(
      `${warning}Check the container's log and its restartPolicy. Then restart pod ${name}.`,
      logsCommand(context, name, { container: container.name }),
      warning ? undefined : { repair: 'restart-pod', ordinal },
    ),
    evidence: [
      evidence(
        `Pod/${name}`,
        `status.containerStatuses[${container.name}].state.terminated.exitCode`,
        exitCode,
        finishedAt,
      ),
    ],
  };
}

/** A container that will not start without intervention. */
export const checkContainers: IdentityCheck = item => {
  const { slot } = item;
  for (const container of slot.pod?.containers ?? []) {
    const reason = failureReason(item, container);
    const failure = FAILURES.get(reason ?? '');
    if (!failure) continue;
    const [mode, problem] = failure;
    return {
      state: 'needs-person',
      mode,
      reason: reason as KubernetesReason,
      sentence: `Container ${container.name} ${problem}${detailsOf(mode, container)}.`,
      next: remedyOf(item, mode, container),
      ...(mode === LOOP && { crashed: container.name }),
      evidence: [
        evidence(
          `Pod/${slot.name}`,
          `status.containerStatuses[${container.name}].state`,
          container.message ?? container.reason ?? container.state,
        ),
        evidence(
          `Pod/${slot.name}`,
          `status.containerStatuses[${container.name}].restartCount`,
          container.restartCount,
        ),
      ],
    };
  }
  return stopped(item);
};
