import { NodeFacts, PodVolumeFacts } from '../../model';
import { AssessContext, IdentitySlot } from '../context';
import { isLive } from '../contextQueries';
import { identityVolumes, locateData } from '../volumes/dataLocation';
import { isPinnedTo } from '../volumes/nodeAffinity';
import { lastSeenWith } from './formerServers';

/**
 * Whether what a server wrote outlives its container, or its pod too, so that
 * the next one is the same server. A claim that was made anew has nothing of it.
 * If the data's location is uncertain, the server may come back, so this is true.
 *
 * @param nodeId - of the server that wrote.
 * @internal
 */
export function keepsRaftData(
  context: AssessContext,
  slot: IdentitySlot,
  nodeId: string | undefined,
  lost: 'container' | 'pod',
): boolean {
  const { data, volume, mount } = locateData(context, slot);
  if (!volume) return false;
  if (lost === 'container') return true;
  if (mount?.subPathPer === 'pod') return false;
  // Without a known data directory, any of the pod's PVCs may hold the data.
  const candidates = data
    ? [volume]
    : identityVolumes(context, slot).volumes.filter(
        it => it.claimName || it.source === 'hostPath',
      );
  return candidates.some(it => outlivesPodOn(it, context, slot, nodeId));
}

function outlivesPodOn(
  volume: PodVolumeFacts,
  context: AssessContext,
  slot: IdentitySlot,
  nodeId: string | undefined,
): boolean {
  if (volume.source !== 'persistentVolumeClaim' || !volume.claimName) {
    return volume.source !== 'emptyDir' && volume.source !== 'ephemeral';
  }
  const { claimUids } = lastSeenWith(context, slot, nodeId) ?? {};
  return claimKeepsData(context, volume.claimName, claimUids?.[volume.name]);
}

/**
 * Whether a claim still has what was written to it.
 *
 * @param uid - of the claim that it was written to, as far as it is remembered.
 * @internal
 */
export function claimKeepsData(
  context: AssessContext,
  name: string,
  uid: string | undefined,
): boolean {
  if (!isLive(context, 'persistentvolumeclaims')) return true;
  const claim = context.claims.get(name);
  if (!claim || claim.phase === 'Lost' || claim.deletionTimestamp) return false;
  return (
    (uid === undefined || uid === claim.uid) &&
    isReachable(context, claim.volumeName)
  );
}

/**
 * A volume on the disks of nodes that exist no more will not be mounted again.
 *
 * @param nodes - those on which it may be mounted: all that exist, or fewer.
 * @internal
 */
export function isReachable(
  context: AssessContext,
  volumeName: string | undefined,
  nodes: readonly NodeFacts[] = context.inputs.nodes,
): boolean {
  const volume = context.persistentVolumes.get(volumeName ?? '');
  if (!volume?.pinnedToNodes?.length || !isLive(context, 'nodes')) return true;
  return nodes.some(node => isPinnedTo(volume, node));
}
