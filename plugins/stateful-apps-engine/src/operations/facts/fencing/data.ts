import { ClaimFacts, shellCommand } from '../../../common';
import { keepsRaftData } from '../../../status/consul/keepsData';
import { leftoverData } from '../../../status/consul/leftData';
import { ServerView } from '../../../status/consul/serverView';
import { AssessContext, IdentitySlot } from '../../../status/context';
import { evidence } from '../../../status/evidence';
import { Fence, PodTermination } from '../RepairFacts';
import { dataVolumeOf, isEmptyServer } from '../serverState';

/** A shortened volume name keeps at least this much of the PVC's UID. */
const MIN_UID_LENGTH = 8;

/**
 * Provisioners name a volume after the UID of its PVC, and some use only the
 * start of the UID.
 */
function isMadeFor({ uid }: ClaimFacts, volumeName: string): boolean {
  const end = volumeName.slice(volumeName.lastIndexOf('-') + 1);
  return (
    volumeName.endsWith(uid) ||
    (end.length >= MIN_UID_LENGTH && uid.replace(/-/g, '').startsWith(end))
  );
}

/**
 * Whether a PVC may be bound to a previously used volume: a retained volume, or
 * a manually created one. If directories are retained, a provisioner may also
 * find the old directory under the PVC's name.
 *
 * @returns `true` if nothing is known about the bound volume.
 */
function isOnUsedVolume(
  { persistentVolumes }: AssessContext,
  claim: ClaimFacts,
): boolean {
  const { phase, volumeName } = claim;
  const volume = persistentVolumes.get(volumeName ?? '');
  // A retained volume is bound again only after an operator releases it.
  if (!volume) return volumeName !== undefined && phase !== 'Lost';
  const { source } = volume;
  const isKept = volume.reclaimPolicy === 'Retain';
  const isHostPath = source === 'hostPath';
  if (isMadeFor(claim, volume.name)) {
    return source === 'nfs' || (isKept && (isHostPath || source === 'local'));
  }
  const madeAt = Date.parse(volume.creationTimestamp ?? '');
  const isOlder = madeAt < Date.parse(claim.creationTimestamp ?? '');
  return isKept || isHostPath || isOlder;
}

/**
 * Whether the current server started with an empty log, which proves that its
 * directory has no old data. A server that has joined since is in the
 * configuration under its own ID; a server that started on another server's log
 * is not.
 */
function hasStartedEmpty(view: ServerView | undefined): boolean {
  if (!view) return false;
  const { nodeId, raftServers = [] } = view.probe;
  const hasJoined = raftServers.some(it => it.nodeId === nodeId);
  return hasJoined || isEmptyServer(view);
}

/**
 * Checks whether a replaced pod left data on which its replacement could start
 * as the same server.
 *
 * @param nodeId - The lost server's ID, if it was ever queried.
 * @param ending - The termination of its pod.
 * @param now - The server now running under its name, if it responds. It has
 * another ID.
 * @returns `undefined` if no data remains.
 */
export function fenceOfData(
  context: AssessContext,
  slot: IdentitySlot,
  nodeId: string | undefined,
  { from }: PodTermination,
  now: ServerView | undefined,
): Fence | undefined {
  const left = leftoverData(context, slot, nodeId);
  if (left) {
    return {
      state: 'open',
      why: `still has its data ${left.where}. Start it on that data again, or delete the data permanently`,
      evidence: [left.evidence],
    };
  }
  const volume = dataVolumeOf(context, slot);
  const isFresh = volume?.claimName !== undefined && hasStartedEmpty(now);
  // A server that does not report its ID may be the same server on the same
  // PVC.
  if (isFresh && now?.probe.nodeId) return undefined;
  if (keepsRaftData(context, slot, nodeId, 'pod')) {
    return {
      state: 'open',
      why: `still has its data on a volume, and ${slot.name} may return with it`,
      evidence: [
        evidence(
          `Pod/${slot.name}`,
          'spec.volumes',
          slot.pod?.volumes.map(({ claimName, name }) => claimName ?? name),
        ),
      ],
    };
  }
  if (isFresh) return undefined;
  const claim = context.claims.get(volume?.claimName ?? '');
  const former = from.claimUids[volume?.name ?? ''];
  if (!claim || !former || former === claim.uid) return undefined;
  if (!isOnUsedVolume(context, claim)) return undefined;
  const { name, volumeName, creationTimestamp } = claim;
  return {
    state: 'waiting',
    why: `may find its old data on the volume of PVC ${name}, which may have been used before. The data is confirmed gone once ${slot.name} reports a new node ID and an empty log`,
    evidence: [
      evidence(
        `PersistentVolumeClaim/${name}`,
        'spec.volumeName',
        volumeName,
        creationTimestamp,
      ),
    ],
    command: shellCommand`kubectl -n ${context.set.namespace} describe pvc ${name}`,
  };
}
