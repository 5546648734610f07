import {
  AppInputs,
  ClaimedData,
  DetectedApp,
  IdentityIncarnation,
  PodFacts,
} from '../../model';
import { asTextMap } from '../../lib/json';
import { observeAgent } from '../observeAgent';
import { claimedDirectory } from '../volumes/claimedDirectory';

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
  { claims, probes }: AppInputs,
  pod: PodFacts,
  { data, endpoint }: DetectedApp,
): ClaimedData | undefined {
  const probe = probes.get(pod.uid);
  const config = probe?.kind === 'consul' ? probe.config : undefined;
  if (!config?.dataDir || config.devMode || !endpoint) return undefined;
  const directory = claimedDirectory(pod, {
    container: endpoint.container,
    path: config.dataDir,
    imageVolume: data?.imageVolume,
  });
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
  app: DetectedApp,
): IdentityIncarnation {
  const claimUids: Record<string, string> = {};
  for (const volume of pod.volumes) {
    const claim = inputs.claims.find(item => item.name === volume.claimName);
    if (claim) claimUids[volume.name] = claim.uid;
  }
  const probe = inputs.probes.get(pod.uid);
  const nodeId =
    probe?.kind === 'consul' && !probe.isClient ? probe.nodeId : undefined;
  const data = nodeId && dataOf(inputs, pod, app);
  const agent = observeAgent(inputs, { ordinal: pod.ordinal ?? -1, pod });
  // The bare fact that a server is a server is only news if the template leaves it open.
  const isNews =
    agent?.config || agent?.role === 'client' || app.consul?.mayBeClient;
  return {
    podUid: pod.uid,
    ...(pod.nodeName && { nodeName: pod.nodeName }),
    claimUids: asTextMap(claimUids, { entries: 128, valueLength: 128 }),
    ...(pod.volumes.some(volume => volume.claimName) && { hasClaims: true }),
    ...(nodeId && { nodeId }),
    ...(data && { data }),
    ...(agent && isNews && { agent }),
    ...(nodeId && votes(inputs, nodeId) && { hasVoted: true }),
    ...endingOf(inputs, pod),
  };
}
