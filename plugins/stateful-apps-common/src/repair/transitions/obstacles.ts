import { assessApp } from '../../assess/assessApp';
import { AppInputs, RepairRun } from '../../model';
import { isAwaited } from './conditions';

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
    sentence: `${name}: ${[sentence.replace(/[.]?$/, '.'), next?.sentence]
      .filter(Boolean)
      .join(' ')}`,
    // A crash loop alternates between reasons, and each resets `since`.
    isLasting:
      Math.min(forMs, waitedMs) > GRACE_MS ||
      (waitedMs > 3 * GRACE_MS && (found.pod?.restarts ?? 0) > 2),
  };
}
