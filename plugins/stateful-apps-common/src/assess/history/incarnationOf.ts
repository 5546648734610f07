import {
  AppInputs,
  ClaimedData,
  IdentityIncarnation,
  PodFacts,
} from '../../model';
import { asTextMap } from '../../raw';
import { claimedDirectory } from '../volumes';

/** Only a server that has a leader knows who votes now. */
function votes({ probes }: AppInputs, nodeId: string): boolean {
  return [...probes.values()].some(
    probe =>
      probe.kind === 'consul' &&
      probe.leader &&
      probe.raftServers?.some(
        server => server.nodeId === nodeId && server.voter,
      ),
  );
}

/** By the server's own word, as the pod template may be another by now. */
function dataOf(
  { claims, statefulSet, probes }: AppInputs,
  pod: PodFacts,
): ClaimedData | undefined {
  const probe = probes.get(pod.uid);
  const path = probe?.kind === 'consul' && probe.config?.dataDir;
  const container = statefulSet.app.endpoint?.container;
  if (!path || !container) return undefined;
  const directory = claimedDirectory(pod, { container, path });
  const claim = claims.find(({ name }) => name === directory?.claim);
  return directory && claim && { ...directory, claimUid: claim.uid };
}

/** A grace period of 0 tells nothing: a kubelet sets it, too, once all has ended. */
function endingOf(
  { nodes }: AppInputs,
  pod: PodFacts,
): Pick<IdentityIncarnation, 'wasTerminating'> {
  if (!pod.deletionGracePeriodSeconds) return {};
  const node = nodes.find(({ name }) => name === pod.nodeName);
  return { wasTerminating: node?.ready !== 'Unknown' };
}

/** What stands behind an identity now, as far as it can be seen. @internal */
export function incarnationOf(
  inputs: AppInputs,
  pod: PodFacts,
): IdentityIncarnation {
  const claimUids: Record<string, string> = {};
  for (const volume of pod.volumes) {
    const claim = inputs.claims.find(item => item.name === volume.claimName);
    if (claim) claimUids[volume.name] = claim.uid;
  }
  const probe = inputs.probes.get(pod.uid);
  const nodeId = probe?.kind === 'consul' ? probe.nodeId : undefined;
  const data = nodeId && dataOf(inputs, pod);
  return {
    podUid: pod.uid,
    ...(pod.nodeName && { nodeName: pod.nodeName }),
    claimUids: asTextMap(claimUids, { entries: 128, valueLength: 128 }),
    ...(pod.volumes.some(volume => volume.claimName) && { hasClaims: true }),
    ...(nodeId && { nodeId }),
    ...(data && { data }),
    ...(nodeId && votes(inputs, nodeId) && { hasVoted: true }),
    ...endingOf(inputs, pod),
  };
}
