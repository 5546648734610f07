import {
  ClaimFacts,
  namedClaims,
  ordinalOfClaim,
  RepairRequest,
  setNameOf,
  StatefulSetFacts,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../context';
import { isLive } from '../contextQueries';
import { pinnedNodes } from '../nodeAffinity';
import { appearsToVote } from '../workload';

/** Whether a PVC's volume was created for it. A restored or rescued volume was provisioned for another PVC. */
export function isProvisionedFor(
  { persistentVolumes }: AssessContext,
  { uid, volumeName = '', creationTimestamp = '' }: ClaimFacts,
): boolean {
  // Provisioners usually name a volume after the UID of its first PVC.
  if (volumeName.startsWith('pvc-')) return volumeName.endsWith(uid);
  const volume = persistentVolumes.get(volumeName);
  return (
    Date.parse(volume?.creationTimestamp ?? '') >= Date.parse(creationTimestamp)
  );
}

/** Whether a PVC got a new, empty volume. */
export function startedEmpty(
  context: AssessContext,
  claim: ClaimFacts,
): boolean {
  return !claim.hasDataSource && isProvisionedFor(context, claim);
}

/** Whether the StatefulSet's templates give a replica a PVC of this name. */
export function isClaimOf(set: StatefulSetFacts, claim: string): boolean {
  const replica = `${set.name}-${ordinalOfClaim(claim)}`;
  return (
    namedClaims(set).includes(claim) ||
    set.claimTemplates.some(({ name }) => claim === `${name}-${replica}`)
  );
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
