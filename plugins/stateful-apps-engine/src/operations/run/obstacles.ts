import {
  AppInputs,
  asSentence,
  FailureMode,
  GuardResult,
  reasonsWith,
  RepairGuard,
  RepairRisk,
  RepairRun,
} from '../../common';
import { assessApp, assessWithClock } from '../../status/assessApp';
import { awaitsServers, currentStep, dueSince } from '../steps/progress';
import { isAwaited, leaderCondition } from './conditions';

/** A change of the replica count is visible well within this time. */
const SEEN_MS = 20_000;
/** How long a replica may need action before an operation gives up on it. */
const GRACE_MS = 60_000;

/**
 * Describes a replica count that differs from the one that the plan needs.
 *
 * @param waitedMs - How long the step has waited.
 */
export function changedReplicas(
  { plan }: RepairRun,
  step: number,
  { statefulSet: { replicas }, freshness }: AppInputs,
  waitedMs: number,
): string | undefined {
  const wanted = plan.steps
    .slice(0, step)
    .flatMap(({ action }) =>
      action?.type === 'change-set' && 'replicas' in action.change
        ? [action.change.replicas]
        : [],
    )
    .at(-1);
  const isLive = freshness.some(
    ({ resource, state }) => resource === 'statefulsets' && state === 'live',
  );
  if (wanted === undefined || wanted === replicas) return undefined;
  return isLive && waitedMs > SEEN_MS
    ? `The replica count was changed to ${replicas} by something else, so the StatefulSet will not reach ${wanted}.`
    : undefined;
}

/** A replica that keeps a step waiting. */
export interface Obstacle {
  /** Its name, its status and the fix. */
  sentence: string;
  /** Whether it has needed action for so long that waiting will not help. */
  isLasting: boolean;
}

/**
 * The first awaited replica that does not recover automatically.
 *
 * @param waitedMs - How long the step has waited.
 */
export function findObstacle(
  run: RepairRun,
  inputs: AppInputs,
  waitedMs: number,
): Obstacle | undefined {
  const { kind, identities } = assessApp(inputs, 0);
  const isConsul = kind === 'consul';
  const found = identities.find(
    ({ ordinal, name, state, reason, pod, member }) =>
      state === 'needs-person' &&
      (!pod?.ready ||
        (reason === 'ReplicaNotFollowing' &&
          Date.parse(pod.createdAt ?? '') >= Date.parse(run.approvedAt)) ||
        (isConsul && !(member?.voter && member.gossip === 'alive'))) &&
      (isConsul || isAwaited(run, { ordinal, name })),
  );
  if (!found) return undefined;
  const { name, sentence, next, since = inputs.now } = found;
  const forMs = Date.parse(inputs.now) - Date.parse(since);
  return {
    sentence: `${name}: ${[sentence.replace(/[.]?$/, '.'), next?.sentence].filter(Boolean).join(' ')}`,
    // A crash loop alternates between reasons, and each resets `since`.
    isLasting:
      Math.min(forMs, waitedMs) > GRACE_MS ||
      (waitedMs > 3 * GRACE_MS && (found.pod?.restarts ?? 0) > 2),
  };
}

/** The statuses that only another operation resolves, and that no wait for servers outlasts. */
const NEEDS_OPERATION: readonly FailureMode[] = [
  ...reasonsWith('quorum-lost'),
  'VolumeFull',
  'VolumeTerminating',
  'TerminatingStuck',
];

/** A status whose remedy cannot start while this run holds the lock and waits for voters. */
export function findRemedy(
  run: RepairRun,
  inputs: AppInputs,
  waitedMs: number,
): Obstacle | undefined {
  const { action } = run.plan.steps[currentStep(run)];
  if (
    action?.type !== 'verify' &&
    !(action?.type === 'await' && action.until === 'voters')
  )
    return undefined;
  const {
    state,
    reason,
    sentence,
    next,
    since = inputs.now,
  } = assessApp(inputs, 0).verdict;
  if (state !== 'needs-person' || !NEEDS_OPERATION.includes(reason))
    return undefined;
  return {
    sentence: `${sentence} ${next?.sentence ?? ''}`.trim(),
    isLasting:
      Math.min(Date.parse(inputs.now) - Date.parse(since), waitedMs) > GRACE_MS,
  };
}

/**
 * Whether a quorum repair waits for nodes that an operator must add. Without its
 * leader, the repair has a worse problem, and its time limit applies again.
 */
export function awaitsNodes(run: RepairRun, inputs: AppInputs): boolean {
  if (!awaitsServers(run) || inputs.pods.every(it => it.nodeName)) return false;
  const { view, replicas } = assessWithClock(inputs, 0);
  const lacksNode = replicas.some(({ state, reason, mode }, index) => {
    if (state !== 'needs-person' || reason !== 'Unschedulable') return false;
    // No new node helps a PVC that is unbound, or on another node's disk.
    return (
      mode !== 'VolumeUnavailable' ||
      view.identities[index].volumes.every(
        ({ claim, survival }) =>
          !claim || (claim.phase === 'Bound' && survival === 'survives-pod'),
      )
    );
  });
  return lacksNode && leaderCondition.check(inputs, run).isMet;
}

/** How the current state has drifted from a plan. */
export interface PlanDrift {
  /** Why the plan no longer applies. */
  stop?: string;
  /** Why the next step cannot start yet. */
  wait?: string;
  /** Whether only an operator can end the wait. */
  isObstacle?: boolean;
}

/** Prechecks that also fail while the app recovers from the run's previous step. */
const RECOVERING: readonly RepairGuard[] = [
  'Applies',
  'HasLeader',
  'NobodyElseActs',
  'OthersHaveData',
  'PrimaryKept',
  'QuorumKept',
  'DisruptionAllowed',
];

/** Holds a step for a precheck that no longer passes, or for a risk that nobody has accepted. */
export function holdFor(
  refusal: GuardResult | RepairRisk,
  run: RepairRun,
  step: number,
  { now }: AppInputs,
): PlanDrift {
  const isLasting = Date.parse(now) - dueSince(run, step) > GRACE_MS;
  return {
    wait: `${refusal.sentence} The operation cannot continue until this is resolved.`,
    isObstacle:
      'guard' in refusal
        ? refusal.outcome === 'fail' &&
          !refusal.passesAt &&
          (isLasting || !RECOVERING.includes(refusal.guard))
        : isLasting,
  };
}

/** Quotes the controller if it cannot create an awaited pod or its PVC. */
export function findRejectedPod(
  run: RepairRun,
  inputs: AppInputs,
): string | undefined {
  if (!inputs.events.some(it => it.reason === 'FailedCreate')) return undefined;
  const found = assessApp(inputs, 0).identities.find(
    it => it.reason === 'FailedCreate' && isAwaited(run, it),
  );
  return found && `${found.name}: ${asSentence(found.sentence)}`;
}
