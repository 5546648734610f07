import {
  Forecast,
  ForecastBlocker,
  ForecastQuestion,
  nameVolumes,
} from '../../../common';
import { ForecastCase } from '../../../forecast/ForecastCase';
import { claimsDeletedByScaling } from '../../../forecast/questions/scale';
import { drainUnder } from '../../../status/placement/nodeDrain';
import { boundVolumes } from '../../../status/placement/scheduler';
import { scratchHint } from '../../../status/volumes/scratchHint';
import { volumesClearedWith } from '../clearedVolumes';

/** Without members to count, the precheck covers only what Kubernetes does. */
export function describePassed(
  { view }: ForecastCase,
  question: ForecastQuestion,
): string {
  if (question.type !== 'scale')
    return 'Each pod can be scheduled again, and keeps its persistent volumes.';
  return question.replicas > view.set.replicas
    ? 'No pod stops.'
    : 'Kubernetes can remove the pods, and deletes no PVC.';
}

/** Only the parts of a forecast that refuse a plan. */
export function describeObstacles({ steps, notKnown }: Forecast): string {
  const found = steps.flatMap(({ blockers, lost }) => [
    ...blockers.slice(0, 1).map(it => it.sentence),
    ...lost,
  ]);
  return [...new Set(notKnown.length > 0 ? notKnown : found)].join(' ');
}

const WAYS_FORWARD: Partial<Record<ForecastBlocker['reason'], string>> = {
  PinnedVolume: 'Uncordon that node, or bring it back, first.',
  AntiAffinity:
    'Make the anti-affinity preferred, or add a node on which the volumes can be mounted.',
  OrderedReady: 'Fix that pod first, or restart it from its menu.',
  Partition: 'To keep the partition, restart single pods from their menus.',
};

/** The fix for a refused plan, if its forecast names none. */
export function wayForward(
  subject: ForecastCase,
  { outcome, steps }: Forecast,
  isScaleDown: boolean,
): string | undefined {
  const { set, slots } = subject.context;
  if (subject.view.quorum) return undefined;
  if (outcome !== 'data-lost') {
    const blocker = steps
      .flatMap(it => it.blockers)
      .find(it => WAYS_FORWARD[it.reason]);
    const removal = slots
      .filter(slot =>
        boundVolumes(subject.context, slot).some(
          it => blocker?.object === `PersistentVolume/${it?.name}`,
        ),
      )
      .map(slot => drainUnder(subject.context, slot))
      .find(it => it?.isRemoval);
    return removal
      ? `${removal.node} ${removal.condition}. Save any data on its own disks now, or add a node that can mount the volume.`
      : blocker && WAYS_FORWARD[blocker.reason];
  }
  if (isScaleDown && claimsDeletedByScaling(set, [0]).length > 0) {
    return 'Set persistentVolumeClaimRetentionPolicy.whenScaled to Retain first. You can then delete the leftover PVCs under Volumes.';
  }
  const volumes = volumesClearedWith(subject, slots).filter(it => it.holdsData);
  if (volumes.length === 0) return undefined;
  return `The data is ${volumes[0].isGuess ? 'probably ' : ''}in ${nameVolumes(volumes)}. Copy it out and move it to a PVC. If you do not need it, ${scratchHint(subject.context, volumes)}.`;
}
