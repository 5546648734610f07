import { canMount, NodeFacts, PodVolumeFacts } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { isLive, serverContainer } from '../contextQueries';
import { restartsAfterExit } from '../identityState';
import { identityVolumes, locateData } from '../volumes/dataLocation';
import { lastSeenWith } from './formerServers';

/**
 * Whether a server's data survives the loss of its container or pod, so that it
 * restarts as the same server. A recreated PVC does not have the data. True if
 * the data's location is uncertain, because the server may return.
 *
 * @param nodeId - of the server that wrote the data.
 */
export function keepsRaftData(
  context: AssessContext,
  slot: IdentitySlot,
  nodeId: string | undefined,
  lost: 'container' | 'pod',
): boolean {
  const { data, volume, mount } = locateData(context, slot);
  if (!volume) return false;
  const server = serverContainer(context, slot);
  // A container that is not restarted returns only in a new pod.
  if (lost === 'container' && (!server || restartsAfterExit(server)))
    return true;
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
 * Whether a PVC still has the data that was written to it.
 *
 * @param uid - of the PVC that was written to, if recorded.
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
 * Whether a volume can still be mounted. A local volume of deleted nodes
 * cannot.
 *
 * @param nodes - the candidate nodes. Default: all.
 */
export function isReachable(
  context: AssessContext,
  volumeName: string | undefined,
  nodes: readonly NodeFacts[] = context.inputs.nodes,
): boolean {
  const volume = context.persistentVolumes.get(volumeName ?? '');
  if (!volume?.pinnedToNodes?.length || !isLive(context, 'nodes')) return true;
  return nodes.some(node => canMount(volume, node));
}
