import {
  ANNOTATION_DISMISSED_RECOMMENDATIONS,
  describeClaims,
  RepairRequest,
  setNameOf,
  VolumeSnapshotFacts,
} from '../../common';
import { evidence } from '../../status/checks/check';
import { acceptLossCommand } from '../../status/consul/checks/recreated';
import { AssessContext } from '../../status/context';
import { isLive } from '../../status/contextQueries';
import { mayReplicate } from '../../status/replication/description';
import { sharingSiblings } from '../../status/replication/siblings';
import {
  findLosses,
  hadSource,
  isDismissed,
  Loss,
} from '../../status/volumes/findLosses';
import { restoreRequest } from '../../status/volumes/lostData';
import {
  describeForeignOrigin,
  findForeignSnapshot,
  newestFirst,
  replicaOfClaim,
  usableSnapshots,
  whyNeverRestored,
} from '../../status/volumes/snapshots';
import { appearsToVote } from '../../status/workload';
import { AdviceCheck } from '../AdviceCheck';

const SHOWN = 4;

/** Each replica gets its own snapshot, because a later set has the empty volumes of earlier losses. */
function restores(
  context: AssessContext,
  saved: readonly VolumeSnapshotFacts[],
): RepairRequest[] {
  const [oldest] = saved;
  const together = usableSnapshots(context).filter(
    it => setNameOf(it) === setNameOf(oldest),
  );
  if (
    appearsToVote(context.set) ||
    (together.length === saved.length &&
      together.every(it => saved.includes(it)))
  )
    return [restoreRequest(context, oldest, true)];
  const ordinals = saved.map(it => replicaOfClaim(context.set, it.claim ?? ''));
  return saved
    .filter((_, index) => ordinals.indexOf(ordinals[index]) === index)
    .slice(0, SHOWN)
    .map(it => restoreRequest(context, it));
}

/** The same name and source prove no ownership, so a foreign snapshot gets no button. */
function withoutOwnSnapshot(
  context: AssessContext,
  losses: readonly Loss[],
): string {
  const found = findForeignSnapshot(context, losses);
  return found && !whyNeverRestored(context.set)
    ? `Snapshot ${setNameOf(found)} may have the data. It is from ${describeForeignOrigin(context.set)} Restoring this one requires the permission stateful-apps.snapshot.download. Otherwise restore the data from your own backup.`
    : 'No snapshot can bring it back here. Restore the data from your own backup.';
}

/** A replica's PVC is gone or was replaced by an empty one, which its pod's readiness does not show. */
export const volumeLost: AdviceCheck = {
  reason: 'VolumeLost',
  check({ context, set, kind }) {
    if (!isLive(context, 'persistentvolumeclaims')) return undefined;
    const losses = findLosses(context).filter(it => !isDismissed(it));
    if (losses.length === 0) return undefined;
    const [emptied, gone] = [true, false].map(exists =>
      losses.flatMap(it => (Boolean(it.claim) === exists ? it.name : [])),
    );
    const saved = whyNeverRestored(set)
      ? []
      : newestFirst(losses.flatMap(it => it.snapshot ?? [])).reverse();
    const snapshot = saved.at(0);
    const restore = snapshot
      ? `Restore ${setNameOf(snapshot)}${set.replicas === 0 ? ' before you scale up' : ''}.`
      : withoutOwnSnapshot(context, losses);
    // A restore would discard the newer data of an app that has copied it back.
    const mayBeCopied =
      mayReplicate(context) &&
      (hadSource(context, losses) ||
        sharingSiblings(context).some(
          it => it.ready.length > 0 && !it.lacks && it.role !== 'replica',
        ));
    const check =
      set.replicas === 0
        ? 'Check the data first, and snapshot the remaining PVCs before you scale up: the other replicas may have it, but can also copy an empty replica that starts first.'
        : 'Check the data first: the app may have copied it back from another replica, or the others may have copied the empty one.';
    const renamed = losses.flatMap(it => it.recreated?.formerName ?? []);
    const remedy =
      kind === 'consul'
        ? 'Restore a backup. If you do not need the earlier data, accept the loss with the command.'
        : `${mayBeCopied ? `${check} If data is missing: ` : ''}${restore} If you do not need that data, or the app has copied it back, annotate the new PVC with ${ANNOTATION_DISMISSED_RECOMMENDATIONS}=VolumeLost.`;
    return {
      severity: 'high',
      sentence: [
        describeClaims(
          emptied,
          'was replaced by an empty one.',
          'were replaced by empty ones.',
        ),
        describeClaims(gone, 'is gone.', 'are gone.'),
        describeClaims(
          renamed,
          'is no longer used, and may have the only copy.',
          'are no longer used, and may have the only copy.',
        ),
        snapshot &&
          `VolumeSnapshot ${snapshot.name} has the data from ${snapshot.takenAt}.`,
      ]
        .filter(Boolean)
        .join(' '),
      risk: 'The app can be ready without its earlier data. What clients write to the empty volume is not merged by a later restore.',
      remedy:
        renamed.length > 0
          ? `If the earlier PVCs exist, keep them, and recreate the StatefulSet with their earlier name. Otherwise: ${remedy}`
          : remedy,
      ...(kind === 'consul' && { commands: [acceptLossCommand(set)] }),
      where: "In the app's volumes. Its manifest does not change.",
      evidence: losses
        .slice(0, SHOWN)
        .map(({ name, claim }) =>
          evidence(
            `PersistentVolumeClaim/${name}`,
            'metadata.creationTimestamp',
            claim?.creationTimestamp ?? 'not found',
          ),
        ),
      ...(snapshot && !mayBeCopied && { requests: restores(context, saved) }),
    };
  },
};
