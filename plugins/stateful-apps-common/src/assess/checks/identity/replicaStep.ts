import { majorityOf } from '../../../lib/majority';
import { NextStep, VolumeSnapshotFacts } from '../../../model';
import { isLive } from '../../contextQueries';
import { podDeletionWarning } from '../../deletionCost';
import { isReady } from '../../identityState';
import { nodesOfVolumes } from '../../scheduler';
import { appearsToReplicate, dataClaims } from '../../volumes/copies';
import { rebindCommand } from '../../volumes/explainClaim';
import { isUnavailable, restoreRequest } from '../../volumes/lostData';
import { usableSnapshots, whyNeverRestored } from '../../volumes/snapshots';
import { operatorStep } from '../nextStep';
import { IdentityCase, IdentityVerdict } from './IdentityCheck';

/** Fixing the template does not replace a pod that blocks a rollout, because the controller waits for it first (kubernetes#67250). */
function rolloutStep({ context, slot }: IdentityCase): NextStep {
  const { pod, name } = slot;
  const warning = podDeletionWarning(context, slot);
  const isUpdated = pod?.revision === context.set.status.updateRevision;
  const sentence = isUpdated
    ? `Roll back, or fix the pod template and then delete pod ${name}: it is not replaced automatically. Keep the other pods.`
    : `Delete pod ${name}: the template has changed, but the StatefulSet waits for this pod before it continues.`;
  if (warning) return operatorStep(warning + sentence);
  return operatorStep(sentence, undefined, {
    repair: isUpdated ? 'roll-back' : 'free-rollout',
  });
}

/** The snapshot of a volume that is lost, or whose node or zone is, unless other replicas still serve the data. */
function snapshotToRestore({
  context,
  slot,
}: IdentityCase): VolumeSnapshotFacts | undefined {
  const { set, slots, claims, persistentVolumes } = context;
  if (whyNeverRestored(set)) return undefined;
  const ready = slots.filter(({ pod }) => pod && isReady(pod)).length;
  if (appearsToReplicate(context) && ready >= majorityOf(set.replicas))
    return undefined;
  const names = dataClaims(context, slot);
  // A volume that can be bound again has newer data than any snapshot of it.
  const canRebind = names
    .flatMap(name => claims.get(name) ?? [])
    .some(claim => rebindCommand(context, claim));
  if (canRebind) return undefined;
  const hasNoNode =
    !slot.pod?.nodeName &&
    isLive(context, 'nodes') &&
    nodesOfVolumes(context, slot)?.length === 0;
  const lost = names.filter(
    name =>
      isUnavailable(context, name) ||
      (hasNoNode &&
        !persistentVolumes.get(claims.get(name)?.volumeName ?? '')
          ?.pinnedToNodes),
  );
  return usableSnapshots(context).find(it => lost.includes(it.claim ?? ''));
}

/** Without a default StorageClass, a restore can still use another one. */
function lacksStorageClass({ context }: IdentityCase, reason: string): boolean {
  return (
    reason === 'StorageClassMissing' ||
    (reason === 'NoDefaultStorageClass' &&
      context.inputs.storageClasses.length === 0)
  );
}

/** Chooses a replica's next step once its diagnosis is final. The default is the advice that came with the diagnosis. */
export function replicaStep(
  item: IdentityCase,
  { mode, reason, next }: IdentityVerdict,
): NextStep | undefined {
  // A pod that has not started may still be working, so find out first what it waits for.
  if (mode === 'RolloutStuck' && reason !== 'NotStarted')
    return rolloutStep(item);
  const mayLackVolume =
    mode === 'VolumeUnavailable' || mode === 'TerminatingStuck';
  const snapshot = mayLackVolume && snapshotToRestore(item);
  if (!next || !snapshot) return next;
  // A restore needs that StorageClass too, so its plan would be refused.
  if (lacksStorageClass(item, reason))
    return {
      ...next,
      sentence: `${next.sentence} The new volume starts empty. To get the data back, restore VolumeSnapshot ${snapshot.name} from ${snapshot.takenAt}.`,
    };
  return {
    ...next,
    sentence: `If the volume does not return, restore VolumeSnapshot ${snapshot.name} from ${snapshot.takenAt} onto a new one. Otherwise: ${next.sentence}`,
    requests: [
      restoreRequest(item.context, snapshot),
      ...(next.requests ?? []),
    ],
  };
}
