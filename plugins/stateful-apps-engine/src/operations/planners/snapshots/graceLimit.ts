import {
  exceedsGraceLimit,
  listFirst,
  PodFacts,
  podsOfSwap,
  VolumeSwap,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import {
  describeStopping,
  hookedContainers,
} from '../../../status/rollout/describeStopping';

/**
 * A preStop hook may wait for another replica to take over, which none can while
 * they stop together. The limit still leaves time to flush data.
 */
export const GRACE_LIMIT_SECONDS = 600;

/** The pods whose grace period a swap limits. */
export function limitedPods(
  { slots }: AssessContext,
  swaps: readonly VolumeSwap[],
): PodFacts[] {
  const names = new Set(swaps.flatMap(podsOfSwap));
  const lost = swaps.flatMap(it => it.lostPodUids ?? []);
  return slots.flatMap(({ pod }) =>
    pod?.nodeName &&
    names.size > 1 &&
    names.has(pod.name) &&
    !lost.includes(pod.uid) &&
    exceedsGraceLimit(pod, GRACE_LIMIT_SECONDS)
      ? pod
      : [],
  );
}

/** The plan's note on the limit, if it applies. */
export function graceLimitNotes(
  context: AssessContext,
  swaps: readonly VolumeSwap[],
): string[] {
  const names = limitedPods(context, swaps).map(it => it.name);
  return names.length > 0
    ? [
        `The preStop hook of ${listFirst(names)} may wait for replicas that stop too, so the grace period is limited to ten minutes. A pod that still runs then is killed, and an undo may need crash recovery.`,
      ]
    : [];
}

/** The API server accepts a shorter grace period for a terminating pod, but the kubelet keeps the first one. */
export function whyLimitComesLate(
  context: AssessContext,
  swaps: readonly VolumeSwap[],
): string | undefined {
  const late = limitedPods(context, swaps).filter(
    it =>
      hookedContainers(it).length > 0 &&
      Date.parse(it.deletionTimestamp ?? '') - context.now >
        GRACE_LIMIT_SECONDS * 1000,
  );
  if (late.length === 0) return undefined;
  return `${describeStopping(late, context.inputs.now)} A grace period that has begun cannot be shortened, so all replicas would stay down that long. Wait, or stop the app's process in that container yourself.`;
}
