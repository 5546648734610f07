import { AppInputs, RepairRun, VolumeSwap } from '../../common';
import { firstSeen } from '../../status/waits/events';
import {
  claimEvents,
  findClaimWait,
  findWait,
  timeFailing,
  waitedUntil,
} from '../../status/waits/findWait';
import { isLasting, WAITS } from '../../status/waits/WAITS';
import { awaitsServers, currentStep } from '../steps/progress';
import { isAwaited } from './conditions';

/** When a quorum repair last lacked nodes, in milliseconds, or 0. The journal keeps that across restarts. */
function lackedNodesUntil(run: RepairRun, now: string): number {
  if (!awaitsServers(run)) return 0;
  const { notes } = run.steps[currentStep(run)];
  const last = notes.findLastIndex(it => it.code === 'obstacle');
  return last < 0 ? 0 : Date.parse(notes[last + 1]?.at ?? now);
}

/** How long ago an announced wait, or a lack of nodes, last held up a pod that the run waits for, in milliseconds. */
export function timeSinceWait(run: RepairRun, inputs: AppInputs): number {
  const now = Date.parse(inputs.now);
  const isConsul = inputs.statefulSet.app.kind === 'consul';
  const pods = inputs.pods.filter(
    ({ ordinal = -1, name }) => isConsul || isAwaited(run, { ordinal, name }),
  );
  const until = Math.max(
    waitedUntil(pods, inputs, now),
    lackedNodesUntil(run, inputs.now),
  );
  return Math.max(now - until, 0);
}

/** Names the first announced wait of an app's pods. */
export function describeWait(inputs: AppInputs): string | undefined {
  const now = Date.parse(inputs.now);
  for (const pod of inputs.pods) {
    const wait = findWait(pod, inputs, now);
    if (wait && isLasting(wait, now))
      return `${pod.name}: ${WAITS[wait.for].sentence}`;
  }
  return undefined;
}

/** For how long a staging pod has failed to mount its volumes, once all of them are bound. */
function timeNotMounted(
  swaps: readonly VolumeSwap[],
  { claims, persistentVolumes, events, now }: AppInputs,
): number[] {
  return swaps.map(({ pod, stagingPod }) => {
    const boundAt = Math.max(
      ...swaps
        .filter(it => it.pod === pod)
        .map(({ source }) => {
          const claim = claims.find(
            it => it.name === source && it.phase === 'Bound',
          );
          const volume = persistentVolumes.find(
            it => it.name === claim?.volumeName,
          );
          return Date.parse(volume?.creationTimestamp ?? now);
        }),
    );
    const own = events.filter(
      ({ involved: { kind, name } }) =>
        kind === 'Pod' && name === stagingPod?.metadata.name,
    );
    return timeFailing(own, boundAt, Date.parse(now));
  });
}

/**
 * For how long the events have shown that a volume of a restore is not being
 * copied, in milliseconds: its provisioner has given up or has not been asked,
 * or its staging pod fails for another reason.
 */
export function timeNotCopied(
  swaps: readonly VolumeSwap[],
  inputs: AppInputs,
): number {
  const { claims, events, now: at } = inputs;
  const now = Date.parse(at);
  const signs = claims
    .filter(it => it.phase === 'Pending')
    .filter(({ name }) => swaps.some(it => it.source === name))
    .flatMap(claim => {
      const wait = findClaimWait(claim, inputs, now);
      if (!wait) return claimEvents(events, claim);
      return wait.isAbandoned ? wait.event : [];
    });
  return Math.max(now - firstSeen(signs), ...timeNotMounted(swaps, inputs), 0);
}
