import { ClaimedData, Evidence } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { evidence } from '../evidence';
import { claimedDirectory, identityVolumes } from '../volumes/dataLocation';
import { lastSeenWith } from './formerServers';
import { claimKeepsData, isReachable } from './keepsData';

/** The remaining data of a lost server. */
export interface LeftoverData {
  /** The PVC that the server wrote to. */
  claim: string;
  /** The PersistentVolume, if it was retained and the PVC is gone. */
  volume?: string;
  /** The data's location, phrased to follow "the data is". */
  where: string;
  evidence: Evidence;
}

/** Whether the current or next pod has its data directory in the same place. */
function isThere(
  context: AssessContext,
  slot: IdentitySlot,
  { claim, path }: ClaimedData,
): boolean {
  const { inputs, set } = context;
  const { endpoint, data } = set.app;
  const probe = inputs.probes.get(slot.pod?.uid ?? '');
  const reported = probe?.kind === 'consul' ? probe.config?.dataDir : undefined;
  const directory = reported ?? data?.path;
  // If only a running server can report the directory, nothing shows yet that
  // it moved.
  if (!endpoint || !directory) return true;
  const now = claimedDirectory(identityVolumes(context, slot), {
    container: endpoint.container,
    path: directory,
    imageVolume: data?.imageVolume,
  });
  return now?.claim === claim && now.path === path;
}

/**
 * Intact data of a lost server that its replica will not start with: the pod
 * template moved the data directory, or the PVC was deleted and its volume
 * retained. Reverting that brings the same server back.
 *
 * @returns `undefined` if there is no such data, or the next pod finds it.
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
  // A volume that was freed for the next PVC of this name has no UID in its
  // `claimRef`.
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
