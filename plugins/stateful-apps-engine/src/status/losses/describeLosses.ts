import {
  describeClaims,
  Evidence,
  listFirst,
  RepairRequest,
  setNameOf,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import { evidence } from '../evidence';
import { appearsToReplicate } from './copies';
import { Loss, mayBeCopied } from './findLosses';
import { restoreRequest } from '../volumes/lostData';
import {
  describeForeignOrigin,
  findForeignSnapshot,
  newestFirst,
  replicaOfClaim,
  usableSnapshots,
  whyNeverRestored,
} from '../volumes/snapshots';
import { snapshotStorage } from '../volumes/snapshotStorage';
import { toolCopiesOfLosses } from './toolCopies';

const SHOWN = 4;

const setOf = (context: AssessContext, snapshot: VolumeSnapshotFacts) =>
  usableSnapshots(context).filter(it => setNameOf(it) === setNameOf(snapshot));

/**
 * The oldest of these snapshots, because a later set has the empty volumes of earlier
 * losses. A replica that the newest set lacks copies the others, so it does not count.
 */
function firstToRestore(
  context: AssessContext,
  saved: readonly VolumeSnapshotFacts[],
): VolumeSnapshotFacts | undefined {
  if (saved.length === 0 || !appearsToReplicate(context)) return saved.at(0);
  const newest = setOf(context, saved.at(-1)!);
  return saved.find(it => newest.some(({ claim }) => claim === it.claim));
}

/** A replica that was emptied before has had the time to copy the others, so their later set has more of the data. */
function decisive(context: AssessContext, losses: readonly Loss[]) {
  const firstTime = losses.filter(
    it => it.snapshot && (it.since ?? it.at) === it.at,
  );
  return appearsToReplicate(context) && firstTime.length > 0
    ? firstTime
    : losses;
}

/** Each replica gets its own snapshot, unless they copy each other. */
function restores(
  context: AssessContext,
  saved: readonly VolumeSnapshotFacts[],
  first: VolumeSnapshotFacts,
): RepairRequest[] {
  const together = setOf(context, first);
  if (
    appearsToReplicate(context) ||
    (together.length === saved.length &&
      together.every(it => saved.includes(it)))
  )
    return [restoreRequest(context, first, true)];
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
  const isLost = (it: { claim?: string }) =>
    losses.some(({ name }) => name === it.claim);
  const found = findForeignSnapshot(context, losses);
  const retained = context.inputs.snapshots?.retained?.find(isLost);
  const never = whyNeverRestored(context.set);
  const [[saved] = []] = toolCopiesOfLosses(context, losses);
  if (saved?.copy.urgently)
    return `${saved.copy.urgently} Then restore the dump.`;
  if (saved)
    return `Restore ${saved.copy.source}, with the steps on the Protection sub-tab.`;
  if (never && losses.some(it => it.snapshot)) return `${never}.`;
  if (retained)
    return `The retained set ${retained.set} may have the data. Import it on the Protection sub-tab, and restore it.`;
  return found && !never
    ? `Snapshot ${setNameOf(found)} may have the data. It is from ${describeForeignOrigin(context.set)} Restoring this one requires the permission stateful-apps.snapshot.download. Otherwise restore the data from your own backup.`
    : 'No snapshot can bring it back here. Restore the data from your own backup.';
}

function remedyOf(
  context: AssessContext,
  losses: readonly Loss[],
  snapshot: VolumeSnapshotFacts | undefined,
): string {
  const { set } = context;
  if (set.app.kind === 'consul')
    return 'Restore a backup. If you do not need the earlier data, accept the loss.';
  const restore = snapshot
    ? `Restore that snapshot${set.replicas === 0 ? ' before you scale up' : ''}.`
    : withoutOwnSnapshot(context, losses);
  if (!mayBeCopied(context))
    return `${restore} If you restore it by other means, or do not need it, accept the loss.`;
  const check =
    set.replicas === 0
      ? 'Check the data first, and snapshot the remaining PVCs before you scale up: the other replicas may have it, but can also copy an empty replica that starts first.'
      : 'Check the data first: the app may have copied it back from another replica, or the others may have copied the empty one.';
  return `${check} If data is missing: ${restore} If you do not need that data, or the app has copied it back, accept the loss.`;
}

/** What was lost and how to get it back, for the status, the recommendation and the notification. */
export function describeLosses(
  context: AssessContext,
  losses: readonly Loss[],
): {
  sentence: string;
  remedy: string;
  evidence: Evidence[];
  requests?: RepairRequest[];
} {
  const [emptied, gone] = [true, false].map(exists =>
    losses.flatMap(it => (it.isGone !== exists && !it.change ? it.name : [])),
  );
  // Storage that keeps a snapshot with its volume still shows it as ready.
  const saved = newestFirst(
    decisive(context, losses).flatMap(it => it.snapshot ?? []),
  )
    .filter(it => snapshotStorage(context, it).survives.pvc.answer !== 'no')
    .filter(() => !whyNeverRestored(context.set))
    .reverse();
  const snapshot = firstToRestore(context, saved);
  const renamed = losses.flatMap(it => it.formerName ?? []);
  const remedy = remedyOf(context, losses, snapshot);
  return {
    sentence: [
      ...losses.slice(0, SHOWN).map(it => it.change),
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
      snapshot && `A snapshot has the data from ${snapshot.takenAt}.`,
      ...toolCopiesOfLosses(context, losses).map(
        found =>
          `${found[0].copy.source} ${found.every(it => it.isProven) ? 'has' : 'probably has'} the data of ${listFirst(found.map(it => it.claim.name))} from ${found[0].copy.takenAt}.`,
      ),
    ]
      .filter(Boolean)
      .join(' '),
    remedy:
      renamed.length > 0
        ? `If the earlier PVCs exist, keep them, and give the StatefulSet its earlier PVC template and ordinals. Otherwise: ${remedy}`
        : remedy,
    evidence: [
      ...losses
        .slice(0, SHOWN)
        .map(({ name, claim }) =>
          evidence(
            `PersistentVolumeClaim/${name}`,
            'metadata.creationTimestamp',
            claim?.creationTimestamp ?? 'not found',
          ),
        ),
      ...(snapshot
        ? [
            evidence(
              `VolumeSnapshot/${snapshot.name}`,
              'status.creationTime',
              snapshot.takenAt ?? 'unknown',
            ),
          ]
        : []),
    ],
    // A restore would discard the newer data of an app that has copied it back.
    ...(snapshot &&
      !mayBeCopied(context) && {
        requests: restores(context, saved, snapshot),
      }),
  };
}
