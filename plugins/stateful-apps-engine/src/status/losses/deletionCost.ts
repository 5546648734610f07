import { ClaimFacts, listNames } from '../../common';
import { hasRaftLog } from '../consul/serverView';
import { hasProbablyLostData } from '../consul/tokenRejection';
import { AssessContext, IdentitySlot } from '../context';
import { identityVolumes } from '../volumes/dataLocation';
import { volumeViews } from '../volumes/volumeViews';

/** The PVCs with data that only this replica's pod keeps from being deleted. */
export function terminatingClaimsOf(
  context: AssessContext,
  slot: IdentitySlot,
): ClaimFacts[] {
  return identityVolumes(context, slot).volumes.flatMap(({ claimName }) => {
    const claim = context.claims.get(claimName ?? '');
    return claim?.deletionTimestamp && claim.phase === 'Bound' ? [claim] : [];
  });
}

/**
 * The Consul servers that are verified to have the cluster's data: they respond
 * with a Raft log that has not diverged. A silent server proves nothing.
 *
 * @param without - The replicas whose data would be deleted.
 */
export function remainingCopies(
  context: AssessContext,
  without: ReadonlyArray<Pick<IdentitySlot, 'ordinal'>>,
): IdentitySlot[] {
  const { slots, inputs } = context;
  // After a merge or a loss of data, the servers' logs have different histories.
  if (
    inputs.lineage?.merge ||
    inputs.raft?.lost ||
    hasProbablyLostData(context)
  )
    return [];
  return slots.filter(({ ordinal, pod }) => {
    const probe = pod && inputs.probes.get(pod.uid);
    if (probe?.kind !== 'consul' || pod?.deletionTimestamp) return false;
    return (
      hasRaftLog(probe) &&
      !inputs.leftOut?.includes(probe.nodeId ?? '') &&
      without.every(other => other.ordinal !== ordinal)
    );
  });
}

/**
 * The warning that must precede advice to delete a replica's pod.
 *
 * @returns an empty string if no data is lost, else a sentence and a space.
 */
export function podDeletionWarning(
  context: AssessContext,
  slot: IdentitySlot,
): string {
  const claims = terminatingClaimsOf(context, slot).map(({ name }) => name);
  if (claims.length > 0) {
    return `Deleting pod ${slot.name} destroys the data on PVC ${listNames(claims)}, which is Terminating: rescue the PVC first. `;
  }
  const hasRun = slot.pod?.containers.some(
    ({ init, state, restartCount }) =>
      !init && (state !== 'waiting' || restartCount > 0),
  );
  if (!hasRun || remainingCopies(context, [slot]).length > 0) return '';
  const emptyDirs = volumeViews(context, slot)
    .filter(it => it.source === 'emptyDir' && it.content !== 'scratch')
    .map(({ name }) => name);
  return emptyDirs.length > 0
    ? `Deleting pod ${slot.name} destroys the data on its emptyDir ${listNames(emptyDirs)}: copy what you need first. `
    : '';
}
