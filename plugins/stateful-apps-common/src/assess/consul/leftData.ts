import { ClaimedData, Evidence } from '../../model';
import { evidence } from '../checks/check';
import { AssessContext, IdentitySlot } from '../context';
import { claimedDirectory, identityVolumes } from '../volumes/dataLocation';
import { lastSeenWith } from './formerServers';
import { claimKeepsData, isReachable } from './keepsData';

/** What a lost server has left behind. @internal */
export interface LeftoverData {
  /** Name of the claim that it wrote to. */
  claim: string;
  /** Name of its volume, where that was kept and the claim is gone. */
  volume?: string;
  /** Where its data are now, to follow upon "its data are". */
  where: string;
  evidence: Evidence;
}

/** Whether the pod of now, or the next one, has the data directory in the same place. */
function isThere(
  context: AssessContext,
  slot: IdentitySlot,
  { claim, path }: ClaimedData,
): boolean {
  const { inputs, set } = context;
  const { endpoint, data } = set.app;
  const probe = inputs.probes.get(slot.pod?.uid ?? '');
  const told = probe?.kind === 'consul' ? probe.config?.dataDir : undefined;
  const directory = told ?? data?.path;
  // Where only running servers tell it, nobody says yet that it was moved.
  if (!endpoint || !directory) return true;
  const now = claimedDirectory(identityVolumes(context, slot), {
    container: endpoint.container,
    path: directory,
    imageVolume: data?.imageVolume,
  });
  return now?.claim === claim && now.path === path;
}

/**
 * Data of a lost server that are whole, and that its identity does not start on
 * by itself: the pod template has the data directory elsewhere by now, or the
 * claim was deleted and its volume kept. Whoever undoes that has the same server
 * start again.
 *
 * @returns `undefined` where there are none, or the next pod finds them.
 * @internal
 */
export function leftoverData(
  context: AssessContext,
  slot: IdentitySlot,
  nodeId: string | undefined,
): LeftoverData | undefined {
  const { data } = lastSeenWith(context, slot, nodeId) ?? {};
  if (!data) return undefined;
  const { claim, claimUid } = data;
  if (claimKeepsData(context, claim, claimUid)) {
    if (isThere(context, slot, data)) return undefined;
    return {
      claim,
      where: `on PVC ${claim}, but the pod template now puts the data directory elsewhere`,
      evidence: evidence(
        `PersistentVolumeClaim/${claim}`,
        'metadata.uid',
        claimUid,
      ),
    };
  }
  // One that somebody has freed for the next claim of this name has no uid.
  const volume = context.inputs.persistentVolumes.find(
    it =>
      it.reclaimPolicy === 'Retain' &&
      it.claim?.name === claim &&
      it.claim.namespace === context.set.namespace &&
      (it.claim.uid ?? claimUid) === claimUid,
  );
  if (!volume || !isReachable(context, volume.name)) return undefined;
  const { name } = volume;
  return {
    claim,
    volume: name,
    where: `on PersistentVolume ${name}, which was retained when its PVC was deleted`,
    evidence: evidence(
      `PersistentVolume/${name}`,
      'spec.claimRef.uid',
      claimUid,
    ),
  };
}
