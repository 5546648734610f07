import { evidence } from '../../../assess/checks/check';
import { keepsRaftData } from '../../../assess/consul/keepsData';
import { leftoverData } from '../../../assess/consul/leftData';
import { ServerView } from '../../../assess/consul/ServerView.part';
import { AssessContext } from '../../../assess/context/AssessContext';
import { IdentitySlot } from '../../../assess/context/IdentitySlot';
import { shellCommand } from '../../../lib/shell';
import { dataVolumeOf } from '../../facts/dataVolumeOf';
import { PodTermination } from '../../facts/Ending';
import { Fence } from '../../facts/Fence';
import { isEmptyServer } from '../../facts/isNewcomer';
import { isOnUsedVolume } from '../../facts/isOnUsedVolume';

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
      why: `still has its data ${left.where}. Have it start on them again, or delete them for good`,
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
      why: `still has its data on a volume, and ${slot.name} may come back with them`,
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
    why: `may find its old data on the volume of claim ${name}, which may have been used before. Once ${slot.name} answers with another node id and an empty log, it is certain that they are gone`,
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
