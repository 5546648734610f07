import {
  hasTrait,
  PodFacts,
  PodVolumeFacts,
  StatefulSetFacts,
} from '../../common';
import {
  isHiddenByAcl,
  reportsNoData,
  ServerView,
} from '../../status/consul/serverView';
import { AssessContext, IdentitySlot } from '../../status/context';
import { isLive } from '../../status/contextQueries';
import { locateData } from '../../status/volumes/dataLocation';

/**
 * Whether a server has no data. A server behind ACLs still reports its peers,
 * and every server with a log has peers.
 */
export function isEmptyServer(view: ServerView): boolean {
  const { raft } = view.probe;
  return (
    reportsNoData(view) &&
    (raft ? raft.lastLogIndex === 0 : isHiddenByAcl(view))
  );
}

/**
 * Whether the pod's node is not ready or was deleted, so no kubelet can stop
 * the pod.
 */
export function isOnLostNode(
  context: AssessContext,
  pod: PodFacts | undefined,
): boolean {
  return (
    pod?.nodeName !== undefined &&
    isLive(context, 'nodes') &&
    context.nodes.get(pod.nodeName)?.ready !== 'True'
  );
}

/**
 * Whether a deleted PVC belongs to this pod only, and is recreated with it. A
 * PVC that the pod template names directly is not recreated, and all pods may
 * share it.
 */
export function isClaimRecreated(
  { claimTemplates }: Pick<StatefulSetFacts, 'claimTemplates'>,
  pod: string,
  { source, claimName }: Pick<PodVolumeFacts, 'source' | 'claimName'>,
): boolean {
  return (
    source === 'ephemeral' ||
    claimTemplates.some(({ name }) => claimName === `${name}-${pod}`)
  );
}

/**
 * The volume that holds a replica's data directory.
 *
 * @returns `undefined` if the directory is in the container.
 */
export function dataVolumeOf(
  context: AssessContext,
  slot: IdentitySlot,
): PodVolumeFacts | undefined {
  return locateData(context, slot).volume;
}

/**
 * When the current, uninterrupted quorum loss was first observed.
 *
 * @returns `undefined` if the previous status was not a quorum loss.
 */
export function lossSeenSince({ inputs }: AssessContext): string | undefined {
  const { reason, since } = inputs.previous?.verdict ?? {};
  return hasTrait(reason, 'quorum-lost') ? since : undefined;
}
