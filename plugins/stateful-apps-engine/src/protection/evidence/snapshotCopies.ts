import { VolumeSnapshotFacts } from '../../common';
import { AssessContext } from '../../status/context';
import { isLive } from '../../status/contextQueries';
import { lineagesOf } from '../../status/losses/claimRecord';
import { dataAt, presentOf } from '../../status/losses/spans';
import { snapshotStorage } from '../../status/volumes/snapshotStorage';
import { appData } from './appData';
import { Copy } from './Source';

/** Whether a snapshot is of the present PVC and its data, and not of an earlier one of its name. */
function isOfPresentClaim(
  context: AssessContext,
  { claim: name = '', auto, takenAt = '', importedFrom }: VolumeSnapshotFacts,
): boolean {
  const claim = context.claims.get(name);
  if (!claim || importedFrom) return false;
  const lineage = lineagesOf(context).get(name);
  if (
    lineage &&
    dataAt(lineage, takenAt, auto?.claimUid) !== presentOf(lineage).data
  )
    return false;
  return auto
    ? auto.claimUid === claim.uid
    : !(Date.parse(takenAt) < Date.parse(claim.creationTimestamp ?? ''));
}

/** The first of these snapshots for each PVC with data that has one. */
export function firstPerClaim(
  context: AssessContext,
  snapshots: readonly VolumeSnapshotFacts[],
): VolumeSnapshotFacts[] {
  if (snapshots.length === 0 || !isLive(context, 'persistentvolumeclaims'))
    return [];
  const byClaim = new Map(
    snapshots
      .filter(it => isOfPresentClaim(context, it))
      .reverse()
      .map(it => [it.claim, it]),
  );
  return appData(context).claims.flatMap(name => byClaim.get(name) ?? []);
}

export function copyOfSnapshot(
  context: AssessContext,
  snapshot: VolumeSnapshotFacts,
  source: string,
): Copy {
  return {
    ...snapshotStorage(context, snapshot),
    of: snapshot.claim!,
    source,
    takenAt: snapshot.takenAt,
    snapshot,
  };
}
