import { ConsulFinding } from '../../assess/consul/assessConsul';
import { AssessContext } from '../../assess/context/AssessContext';
import { podTerminationsOf } from './endingsOf';
import { KnownServer } from './KnownServer';

/**
 * Servers that gossip alone tells of: those outside of the set, and those that
 * ended before they were asked. One that has left did so by itself, or a person
 * had it leave.
 *
 * @param told - raft's ids of the servers that are told of otherwise.
 * @internal
 */
export function gossipedServers(
  context: AssessContext,
  { serverStatuses }: ConsulFinding,
  told: ReadonlySet<string>,
): KnownServer[] {
  const asked = new Set(
    podTerminationsOf(context).map(({ from }) => from.nodeId),
  );
  return [...serverStatuses.keys()].flatMap((entry): KnownServer[] => {
    const { nodeId, name, address: host, role, gossip, slot } = entry;
    if (!nodeId || told.has(nodeId) || asked.has(nodeId)) return [];
    // What runs in a pod of now answers, or is silent there.
    if (slot || role === 'client' || gossip.status === 'left') return [];
    return [{ nodeId, name, isGossip: true, ...(host && { host }) }];
  });
}
