import { ConsulOperation } from '@stateful-apps/backstage-plugin-common';
import {
  ConsulProbe,
  RaftServerFacts,
} from '@stateful-apps/backstage-plugin-common/internal';

/** What an operation would return, by operation. */
type ImpliedFacts = Partial<Record<ConsulOperation, Partial<ConsulProbe>>>;

/**
 * The operations whose responses a server's `agent/self` and `agent/members`
 * already contain. Consul answers them from the same local state.
 */
export function impliedFacts(probe: ConsulProbe): ImpliedFacts {
  const { leader, raft } = probe;
  if (!raft?.servers || leader === undefined) return {};
  const raftServers = followerRaftServers(probe);
  return {
    // With ACLs, the other operations take a port-forward, which can fail on its own.
    ...(probe.config?.acl === false && { 'consul-status-leader': { leader } }),
    'consul-status-peers': { peers: raft.servers.map(it => it.address) },
    ...(raftServers && { 'consul-raft-configuration': { raftServers } }),
  };
}

/**
 * The Raft configuration with names from gossip, if gossip has every server.
 * Only the leader's response has more: the log indexes that show replication
 * lag.
 */
function followerRaftServers({
  leader,
  raft,
  members = [],
}: ConsulProbe): RaftServerFacts[] | undefined {
  if (!leader || raft?.state !== 'Follower') return undefined;
  const servers: RaftServerFacts[] = [];
  for (const server of raft.servers ?? []) {
    const member = members.find(
      ({ nodeId, address }) =>
        nodeId === server.nodeId && server.address.startsWith(`${address}:`),
    );
    if (!member) return undefined;
    servers.push({
      ...server,
      node: member.name,
      leader: server.address === leader,
    });
  }
  return servers;
}
