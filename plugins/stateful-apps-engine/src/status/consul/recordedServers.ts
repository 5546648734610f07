import { ClaimFacts, hasTrait, RecordedServer } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isLive } from '../contextQueries';
import { matchesNodeName } from '../observed/addresses';
import { locateData } from '../volumes/dataLocation';
import { startedEmpty } from '../volumes/lostData';
import { lastSeenWith } from './formerServers';

/** A recorded Raft peer that a replica ran. */
interface ReplicaRecord extends RecordedServer {
  /** Whether the replica still has the PVC that the server wrote to. Absent if either PVC is unknown. */
  hasSameClaim?: boolean;
}

/** The PVC with a replica's data directory. */
export function dataClaimOf(
  context: AssessContext,
  slot: IdentitySlot,
): ClaimFacts | undefined {
  return isLive(context, 'persistentvolumeclaims')
    ? context.claims.get(locateData(context, slot).volume?.claimName ?? '')
    : undefined;
}

/** The recorded Raft peers of a replica, that of its current PVC first. A stale peer makes it two. */
export function recordsOf(
  context: AssessContext,
  slot: IdentitySlot,
): ReplicaRecord[] {
  const { raft, lineage } = context.inputs;
  const { name: volume = '' } = locateData(context, slot).volume ?? {};
  const claim = dataClaimOf(context, slot);
  return (raft?.servers ?? [])
    .flatMap((server): ReplicaRecord[] => {
      const seen = lastSeenWith(context, slot, server.nodeId);
      const kept = lineage?.servers.find(
        it => it.nodeId === server.nodeId && it.ordinal === slot.ordinal,
      );
      if (!seen && !kept && !matchesNodeName(server.node, slot.name)) return [];
      const uid = seen?.claimUids[volume] ?? kept?.claim?.uid;
      return [
        claim && uid ? { ...server, hasSameClaim: uid === claim.uid } : server,
      ];
    })
    .sort((a, b) => Number(!a.hasSameClaim) - Number(!b.hasSameClaim));
}

/**
 * Whether a replica has started without data since its server was recorded.
 * Without a PVC, only a loss that was already reported shows that.
 */
export function hasStartedOver(
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  const { raft, previous } = context.inputs;
  if (!raft) return false;
  const claim = dataClaimOf(context, slot);
  if (!claim) return hasTrait(previous?.verdict.reason, 'data-lost');
  const isOld =
    recordsOf(context, slot)[0]?.hasSameClaim ??
    !(Date.parse(claim.creationTimestamp ?? '') > Date.parse(raft.highest.at));
  return !isOld && (claim.phase === 'Pending' || startedEmpty(context, claim));
}
