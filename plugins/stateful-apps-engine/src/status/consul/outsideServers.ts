import { AssessContext } from '../context';
import { hostOf } from '../observed/addresses';
import { observeAgent } from '../observed/observeAgent';
import { ConsulFinding } from './assessConsul';
import { formerIdentity } from './formerServers';

/** A server of the same Consul cluster that this StatefulSet does not run. */
export interface OutsideServer {
  name: string;
  nodeId?: string;
  isAlive: boolean;
}

function isOwnName({ set }: AssessContext, node: string): boolean {
  const [host] = node.split('.');
  return (
    host.startsWith(`${set.name}-`) &&
    /^\d+$/.test(host.slice(set.name.length + 1))
  );
}

/** For when gossip shows nothing: the last Raft configuration, else the peers, which ACLs do not hide. */
function unlisted(
  context: AssessContext,
  { views }: ConsulFinding,
): OutsideServer[] {
  const { raft, incarnations = {}, history, pods } = context.inputs;
  if (raft) {
    const own = [...Object.values(incarnations), ...history.map(it => it.from)];
    return raft.servers
      .filter(
        ({ voter, node }) =>
          voter && node !== '(unknown)' && !isOwnName(context, node),
      )
      .filter(({ nodeId }) => !own.some(it => it.nodeId === nodeId))
      .map(({ node, nodeId }) => ({ name: node, nodeId, isAlive: false }));
  }
  const peers = views.find(({ probe }) => probe.leader)?.probe.peers ?? [];
  return peers
    .filter(peer => !pods.some(({ podIP }) => podIP === hostOf(peer)))
    .slice(0, Math.max(peers.length - context.slots.length, 0))
    .map(name => ({ name, isAlive: false }));
}

/**
 * The voters that run in other StatefulSets or outside Kubernetes. Before the
 * cluster has formed, every server in gossip counts.
 */
export function outsideServers(
  context: AssessContext,
  consul: ConsulFinding,
): OutsideServer[] {
  // A server that has just restarted lists only itself.
  const isListed = consul.views.some(
    ({ probe }) =>
      probe.members?.length && (probe.leader || !context.inputs.raft),
  );
  if (!isListed) return unlisted(context, consul);
  return [...consul.serverStatuses].flatMap(([entry, status]) => {
    const { role, slot, name, nodeId, raft } = entry;
    if (role !== 'server' || slot || formerIdentity(context, entry)) return [];
    const isAlive = status === 'alive';
    // A dead server with a name of this StatefulSet was scaled away.
    const exists = isAlive || (status === 'away' && !isOwnName(context, name));
    const votes = consul.voters.size > 0 ? raft?.voter : isAlive;
    return exists && votes ? [{ name, nodeId, isAlive }] : [];
  });
}

/**
 * Whether a replica is a read replica (Consul Enterprise), which never votes.
 * One that has not been observed is taken to be like all the others.
 */
export function isReadReplica(
  { inputs, slots }: AssessContext,
  ordinal: number,
): boolean {
  const known = slots.flatMap(slot => {
    const config = observeAgent(inputs, slot)?.config;
    return config ? [{ slot, isIt: config.isReadReplica === true }] : [];
  });
  const own = known.find(({ slot }) => slot.ordinal === ordinal);
  return own?.isIt ?? (known.length > 0 && known.every(({ isIt }) => isIt));
}

/** The number of voters when all replicas and all outside servers are in Raft. */
export function expectedVoters(
  context: AssessContext,
  outside: readonly OutsideServer[],
  replicas = context.set.replicas,
): number {
  const { slots, set, inputs } = context;
  const hasReadReplicas = slots.some(
    slot => observeAgent(inputs, slot)?.config?.isReadReplica,
  );
  const own = hasReadReplicas
    ? Array.from({ length: replicas }, (_, i) => set.startOrdinal + i).filter(
        ordinal => !isReadReplica(context, ordinal),
      ).length
    : replicas;
  return own + outside.length;
}
