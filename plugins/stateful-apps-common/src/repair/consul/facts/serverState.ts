import { isHiddenByAcl, ServerView } from '../../../assess/consul/serverView';
import { AssessContext, IdentitySlot } from '../../../assess/context';
import { isLive } from '../../../assess/contextQueries';
import { locateData } from '../../../assess/volumes/dataLocation';
import { PodFacts, PodVolumeFacts, StatefulSetFacts } from '../../../model';

/**
 * Whether a server is empty. One that access control hides tells its peers all
 * the same; whoever has a log has some.
 *
 * @internal
 */
export function isEmptyServer(view: ServerView): boolean {
  const { raft, peers, raftServers } = view.probe;
  return (
    (raft ? raft.lastLogIndex === 0 : isHiddenByAcl(view)) &&
    peers?.length === 0 &&
    !raftServers?.length
  );
}

/** Whether nobody is left who could end a pod: its node does not answer, or is gone. @internal */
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
 * Whether a claim that is deleted with its pod is made anew with the next one,
 * as it is of this pod alone. Nobody makes another of a claim that the pod
 * template names, and all pods may be on it.
 *
 * @internal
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
 * The volume that the data directory of an identity lies on.
 *
 * @returns `undefined` where it is part of the container.
 * @internal
 */
export function dataVolumeOf(
  context: AssessContext,
  slot: IdentitySlot,
): PodVolumeFacts | undefined {
  return locateData(context, slot).volume;
}

/**
 * Since when the quorum is seen lost without a break.
 *
 * @returns `undefined` where it was not so the last time.
 * @internal
 */
export function lossSeenSince({ inputs }: AssessContext): string | undefined {
  const { reason, since } = inputs.previous?.verdict ?? {};
  return reason === 'QuorumLost' || reason === 'AllLost' ? since : undefined;
}
