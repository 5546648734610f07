import {
  ClaimFacts,
  namedClaims,
  ordinalOfClaim,
  RepairRequest,
  setNameOf,
  SNAPSHOT_KEYS,
  VolumeSnapshotFacts,
  wholeSeconds,
} from '../../common';
import { AssessContext } from '../context';
import { isLive } from '../contextQueries';
import { pinnedNodes } from '../nodeAffinity';
import { appearsToVote } from '../workload';
import { currentSnapshots } from './snapshots';

/** Whether a PVC got a new, empty volume. A restored or rescued volume was provisioned for another PVC. */
export function startedEmpty(
  { persistentVolumes }: AssessContext,
  { uid, volumeName = '', hasDataSource, creationTimestamp = '' }: ClaimFacts,
): boolean {
  if (hasDataSource) return false;
  // Provisioners usually name a volume after the UID of its first PVC.
  if (volumeName.startsWith('pvc-')) return volumeName.endsWith(uid);
  const volume = persistentVolumes.get(volumeName);
  return (
    Date.parse(volume?.creationTimestamp ?? '') >= Date.parse(creationTimestamp)
  );
}

/** Since when a PVC lacks the data of its predecessors, if it does. A restore of a later snapshot does not bring that data back. */
export function emptiedAt(
  context: AssessContext,
  claim: ClaimFacts,
): string | undefined {
  const seconds = claim.labels[SNAPSHOT_KEYS.lostAt] ?? '';
  if (/^\d{1,10}$/.test(seconds))
    return wholeSeconds(new Date(Number(seconds) * 1000).toISOString());
  return startedEmpty(context, claim) ? claim.creationTimestamp : undefined;
}

/** Whether a PVC has no volume, or one that is only on nodes that are gone or not ready. */
export function isUnavailable(context: AssessContext, name: string): boolean {
  const claim = context.claims.get(name);
  if (claim?.phase !== 'Bound') return true;
  const volume = context.persistentVolumes.get(claim.volumeName ?? '');
  const nodes =
    volume && isLive(context, 'nodes')
      ? pinnedNodes(context, volume)
      : undefined;
  return nodes?.every(it => context.nodes.get(it)?.ready !== 'True') ?? false;
}

/** The newest snapshot of data that a PVC no longer has. A schedule goes on to save the empty volume, so it need not be the newest of all. */
export function snapshotOfLostData(
  context: AssessContext,
  name: string,
): VolumeSnapshotFacts | undefined {
  const claim = context.claims.get(name);
  const own = currentSnapshots(context).filter(it => it.claim === name);
  if (!claim || isUnavailable(context, name)) return own[0];
  const lostAt = Date.parse(emptiedAt(context, claim) ?? '');
  return own.find(it => Date.parse(it.takenAt ?? '') < lostAt);
}

/**
 * The request that restores a snapshot's replica. A quorum goes back in time only as a whole.
 *
 * @param isWhole - Whether to restore the rest of its set too.
 */
export function restoreRequest(
  { set }: AssessContext,
  snapshot: VolumeSnapshotFacts,
  isWhole = set.replicas === 1,
): RepairRequest {
  const { name, claim = '' } = snapshot;
  const all = {
    repair: 'restore-volumes',
    snapshot: setNameOf(snapshot),
  } as const;
  if (isWhole || appearsToVote({ ...set, replicas: Math.max(set.replicas, 2) }))
    return all;
  return namedClaims(set).includes(claim)
    ? { ...all, snapshot: name }
    : { ...all, ordinal: ordinalOfClaim(claim) };
}
