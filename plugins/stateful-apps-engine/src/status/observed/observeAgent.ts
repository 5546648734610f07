import { AppInputs, ConsulProbe, ObservedAgent, PodFacts } from '../../common';
import { hostOf } from './addresses';

/** Its own answer, else its gossip entry, else its place among the Raft peers, which ACLs do not hide. */
function roleOf(
  probe: ConsulProbe,
  { podIP }: PodFacts,
): ObservedAgent['role'] | undefined {
  if (probe.isClient) return 'client';
  if (probe.nodeId || probe.config) return 'server';
  const own = probe.members?.find(
    ({ address, status }) => address === podIP && status === 'alive',
  );
  if (own) return own.role;
  const isPeer = podIP && probe.peers?.some(peer => hostOf(peer) === podIP);
  return isPeer ? 'server' : undefined;
}

/**
 * What is known of the Consul agent of a replica: its answer in the present
 * pod, else the last remembered one. The age of an answer does not matter,
 * because an agent keeps the settings that it started with.
 */
export function observeAgent(
  { probes, clientPods, incarnations }: AppInputs,
  { ordinal, pod }: { ordinal: number; pod?: PodFacts },
): ObservedAgent | undefined {
  const remembered = incarnations?.[ordinal]?.agent;
  if (!pod) return remembered;
  const found = probes.get(pod.uid);
  const probe = found?.kind === 'consul' ? found : undefined;
  const role =
    (probe && roleOf(probe, pod)) ??
    (clientPods?.includes(pod.uid) ? 'client' : undefined);
  // An answer without the configuration must not displace one that has it.
  if (!role || (!probe?.config && remembered?.role === role)) return remembered;
  const { build, config } = probe ?? {};
  return {
    podUid: pod.uid,
    ...(pod.revision && { revision: pod.revision }),
    role,
    ...(build && { build }),
    ...(config && { config }),
  };
}
