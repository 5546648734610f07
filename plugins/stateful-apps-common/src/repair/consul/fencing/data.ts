import { evidence } from '../../../assess/checks/check';
import { keepsRaftData } from '../../../assess/consul/keepsData';
import { leftoverData } from '../../../assess/consul/leftData';
import { ServerView } from '../../../assess/consul/serverView';
import { AssessContext, IdentitySlot } from '../../../assess/context';
import { shellCommand } from '../../../lib/shell';
import { ClaimFacts } from '../../../model';
import { PodTermination } from '../facts/knownServers';
import { Fence } from '../facts/RepairFacts';
import { dataVolumeOf, isEmptyServer } from '../facts/serverState';

/** What a shortened name has at least of the claim's uid. */
const MIN_UID_LENGTH = 8;

/** Provisioners name a volume after the claim that they make it for, some by the start of its uid. */
function isMadeFor({ uid }: ClaimFacts, volumeName: string): boolean {
  const end = volumeName.slice(volumeName.lastIndexOf('-') + 1);
  return (
    volumeName.endsWith(uid) ||
    (end.length >= MIN_UID_LENGTH && uid.replace(/-/g, '').startsWith(end))
  );
}

/**
 * Whether a claim may have got a volume that was written to before: one that
 * was kept and bound again, or one that a person made. Where directories are
 * kept, a provisioner may find the former one under the claim's name.
 *
 * @returns `true` where nothing is known of the volume that it has.
 * @internal
 */
function isOnUsedVolume(
  { persistentVolumes }: AssessContext,
  claim: ClaimFacts,
): boolean {
  const { phase, volumeName } = claim;
  const volume = persistentVolumes.get(volumeName ?? '');
  // One that was kept is bound again only once a person has freed it.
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
 * Whether the server that runs now has begun with an empty log, which proves
 * that no other one is left where it writes. One that has joined since is known
 * by its own id in the configuration, and one that began on the log of another
 * is not in it.
 */
function hasStartedEmpty(view: ServerView | undefined): boolean {
  if (!view) return false;
  const { nodeId, raftServers = [] } = view.probe;
  const hasJoined = raftServers.some(it => it.nodeId === nodeId);
  return hasJoined || isEmptyServer(view);
}

/**
 * Whether data are left of a server whose pod was replaced, on which the next
 * one could start as the same server.
 *
 * @param nodeId - of the server, if it was ever asked.
 * @param ending - of its pod.
 * @param now - what runs under its name now, if it answers; it has another id.
 * @returns `undefined` where none are left.
 * @internal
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
  const isAnew = volume?.claimName !== undefined && hasStartedEmpty(now);
  // One that does not tell its id may be the same on the same claim.
  if (isAnew && now?.probe.nodeId) return undefined;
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
  if (isAnew) return undefined;
  const claim = context.claims.get(volume?.claimName ?? '');
  const former = from.claimUids[volume?.name ?? ''];
  if (!claim || !former || former === claim.uid) return undefined;
  if (!isOnUsedVolume(context, claim)) return undefined;
  const { name, volumeName, creationTimestamp } = claim;
  return {
    state: 'waiting',
    why: `may find its old data on the volume of PVC ${name}, which may have been used before. The data is proven gone once ${slot.name} reports a new node ID and an empty log`,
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
