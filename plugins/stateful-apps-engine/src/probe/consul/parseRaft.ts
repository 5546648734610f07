import {
  asIdentifier,
  asInteger,
  asList,
  asName,
  asRecord,
  asText,
  ConsulProbe,
  RaftServerFacts,
} from '../../common';

/** `status/leader`: `"ip:port"`, `""` without a leader. */
export function parseLeader(
  value: unknown,
): Pick<ConsulProbe, 'leader'> | undefined {
  if (value === '') return { leader: '' };
  const leader = asName(value, 256);
  return leader === undefined ? undefined : { leader };
}

const PEERS = 1000;

/** `status/peers`: the Raft addresses that this server knows. */
export function parsePeers(
  value: unknown,
): Pick<ConsulProbe, 'peers'> | undefined {
  if (!Array.isArray(value)) return undefined;
  return {
    peers: asList(value, PEERS).flatMap(item => asName(item, 256) ?? []),
  };
}

const SERVERS = 1000;

function parseServer(value: unknown): RaftServerFacts | undefined {
  const server = asRecord(value);
  const nodeId = asIdentifier(server?.ID);
  const address = asIdentifier(server?.Address);
  if (!server || !nodeId || !address) return undefined;
  const lastIndex = asInteger(server.LastIndex);
  return {
    nodeId,
    node: asText(server.Node, 256) ?? '(unknown)',
    address,
    voter: server.Voter === true,
    leader: server.Leader === true,
    ...(lastIndex !== undefined && { lastIndex }),
  };
}

/**
 * `operator/raft/configuration`. One unreadable server voids the response,
 * because a quorum must not be counted from a partial list.
 */
export function parseRaftConfiguration(
  value: unknown,
): Pick<ConsulProbe, 'raftServers'> | undefined {
  const servers = asRecord(value)?.Servers;
  if (!Array.isArray(servers) || servers.length > SERVERS) return undefined;
  const raftServers: RaftServerFacts[] = [];
  for (const item of asList(servers, SERVERS)) {
    const server = parseServer(item);
    if (!server) return undefined;
    raftServers.push(server);
  }
  return { raftServers };
}
