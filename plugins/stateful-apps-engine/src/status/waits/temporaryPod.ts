import { AppInputs, PodFacts } from '../../common';
import { THRESHOLDS } from '../thresholds';
import { findWait } from './findWait';
import { isLasting, UNANNOUNCED_MS, WAITS } from './WAITS';

/**
 * Decides whether to keep waiting for a temporary pod that has not started.
 *
 * @param forMs - How long the pod has been without a node or, once it has one, on that node.
 * @returns an autoscaler's `refusal`, and a `note` while the pod waits for a node.
 * @internal
 */
export function judgePodStart(
  pod: PodFacts | undefined,
  events: AppInputs['events'],
  { now, forMs }: { now: number; forMs: number },
): { isOver: boolean; refusal?: string; note?: string } {
  const isUnscheduled = pod?.conditions.some(
    it => it.type === 'PodScheduled' && it.status === 'False',
  );
  if (!pod || !isUnscheduled)
    return { isOver: forMs >= UNANNOUNCED_MS.starting };
  const wait = findWait(
    pod,
    { events, claims: [], persistentVolumes: [], pods: [] },
    now,
  );
  const limitMs = wait ? WAITS.node.limitMs : UNANNOUNCED_MS.unscheduled;
  return {
    isOver: wait
      ? !isLasting(wait, now) && forMs > THRESHOLDS.unschedulable
      : forMs >= limitMs,
    ...(wait?.isAbandoned && { refusal: wait.event.message }),
    note: `Pod ${pod.name} waits up to ${limitMs / 60_000} minutes for a node${
      wait && !wait.isAbandoned ? ', which is being added' : ''
    }.`,
  };
}
