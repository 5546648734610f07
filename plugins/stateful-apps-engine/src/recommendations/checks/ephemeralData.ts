import { isClearedWithPod, nameVolumes } from '../../common';
import { hostPathsLeftBy } from '../../forecast/hostPaths';
import { evidence } from '../../status/evidence';
import { withPrecautions } from '../../status/source/adviseRecreation';
import { scratchHint } from '../../status/volumes/scratchHint';
import { isDataInferred, volumeViews } from '../../status/volumes/volumeViews';
import { AdviceCase, AdviceFinding } from '../AdviceCheck';

/**
 * `NoPersistence` for an app whose data the plugin cannot move. It has no patch,
 * because the restart that applies one loses the data.
 */
export function findEphemeralData({
  context,
  set,
  name,
}: AdviceCase): AdviceFinding | undefined {
  const { startOrdinal: ordinal } = set;
  const data = volumeViews(context, {
    ordinal,
    name: `${set.name}-${ordinal}`,
    role: 'replica',
  }).filter(it => it.holdsData);
  const lost = data.filter(isClearedWithPod);
  if (lost.length === 0) return undefined;
  const [{ isGuess, source }] = lost;
  const where = `${isGuess ? 'probably ' : ''}in ${nameVolumes(lost)}`;
  const optOut = isDataInferred(set)
    ? ` If the app does not need these files, ${scratchHint(context, lost)}.`
    : '';
  return {
    severity: 'medium',
    sentence:
      lost.length === data.length
        ? `The app has no persistent volume for its data, which is ${where}.`
        : `Some data is not on a persistent volume: it is ${where}.`,
    risk: `A ${source === 'container' ? 'crash, ' : ''}rollout, drain or node failure deletes that replica's data.`,
    remedy:
      withPrecautions(
        context,
        'Back up the data first, because the change replaces the pods. Then put that directory on a PVC, and restore the data. Most charts have a persistence setting for that.',
      ) + optOut,
    evidence: [evidence(name, 'spec.template.spec.volumes', nameVolumes(lost))],
  };
}

/** `NoPersistence` for data that outlives its pod, but does not follow it to another node. */
export function findHostPathData({
  context,
  name,
}: AdviceCase): AdviceFinding | undefined {
  const volumes = context.slots.flatMap(it => hostPathsLeftBy(context, it));
  if (volumes.length === 0) return undefined;
  const [{ claim, name: volume, singleCopy }] = volumes;
  const disk = singleCopy ? 'local disk' : 'hostPath';
  return {
    severity: 'medium',
    sentence: `The data in volume ${volume} is on a ${disk}, and nothing ties a pod to its node.`,
    risk: "After a restart, rollout or drain, a pod may start on another node, with an empty directory or another replica's data.",
    remedy: withPrecautions(
      context,
      'Back up the data first, because the change replaces the pods. Then put that directory on a PVC with a local or network volume, and restore the data.',
    ),
    evidence: [
      claim
        ? evidence(
            `PersistentVolumeClaim/${claim.name}`,
            'volume',
            `${disk} without node affinity`,
          )
        : evidence(name, `spec.template.spec.volumes['${volume}']`, 'hostPath'),
    ],
  };
}
