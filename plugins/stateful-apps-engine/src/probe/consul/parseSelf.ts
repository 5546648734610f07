import {
  asFlag,
  asIdentifier,
  asInteger,
  asList,
  asRecord,
  asText,
  ConsulConfigFacts,
  ConsulProbe,
  parseBuild,
  parseGoDuration,
  RaftStatsFacts,
  redactJoinAddress,
} from '../../common';
import { parseLeader } from './parseRaft';

const ADDRESSES = 64;
const ADDRESS_LENGTH = 128;
const JOIN_LENGTH = 512;
/** -1 disables a port. */
const PORTS = [-1, 65535] as const;
const MOST_SERVERS = 9999;

/** Paths end up in commands, so shell metacharacters are refused. */
const PATH = /^\/[\w./-]{0,255}$/;

/** `Stats` holds booleans as strings. */
function flagInText(value: unknown): boolean | undefined {
  return value === 'true' || value === 'false' ? value === 'true' : undefined;
}

function within(
  value: unknown,
  [least, most]: readonly [number, number],
): number | undefined {
  const number = asInteger(value);
  return number !== undefined && number >= least && number <= most
    ? number
    : undefined;
}

function pathIn(value: unknown): string | undefined {
  return typeof value === 'string' && PATH.test(value) ? value : undefined;
}

function texts(value: unknown, length: number): string[] {
  return asList(value, ADDRESSES).flatMap(item => asText(item, length) ?? []);
}

/** Before Consul 1.12, one certificate applied to all ports. */
function parseCertificates(
  config: Record<string, unknown>,
): Pick<ConsulConfigFacts, 'rpcTlsPort' | 'hasOwnHttpsCertificate'> {
  const [rpc, https] = ['InternalRPC', 'HTTPS'].map(
    port => asRecord(asRecord(config.TLS)?.[port])?.CertFile ?? config.CertFile,
  );
  const rpcTlsPort = within(config.ServerPort, [1, PORTS[1]]);
  if (!rpc || !rpcTlsPort) return {};
  return {
    rpcTlsPort,
    ...(https !== rpc && Boolean(https) && { hasOwnHttpsCertificate: true }),
  };
}

/**
 * `DebugConfig` of `agent/self`: the server's effective configuration. Consul
 * redacts keys there, so gossip encryption is read from `Stats`.
 *
 * @returns `undefined` if the response has no `DebugConfig`.
 */
function parseServerConfig(
  self: Record<string, unknown>,
): ConsulConfigFacts | undefined {
  const config = asRecord(self.DebugConfig);
  if (!config) return undefined;
  const gossip = asRecord(asRecord(self.Stats)?.serf_lan);
  const joins = texts(config.RetryJoinLAN, JOIN_LENGTH);
  return {
    dataDir: pathIn(config.DataDir),
    client: texts(config.ClientAddrs, ADDRESS_LENGTH).join(' ') || undefined,
    httpPort: within(config.HTTPPort, PORTS),
    httpsPort: within(config.HTTPSPort, PORTS),
    ...parseCertificates(config),
    // Before Consul 1.12, one CA file applied to all ports.
    caFile: pathIn(
      asRecord(asRecord(config.TLS)?.HTTPS)?.CAFile ?? config.CAFile,
    ),
    // Consul turns `bootstrap-expect=1` into `bootstrap`.
    bootstrapExpect:
      config.Bootstrap === true
        ? 1
        : within(config.BootstrapExpect, [1, MOST_SERVERS]),
    retryJoin: redactJoinAddress(joins),
    retryJoinAddresses: Array.isArray(config.RetryJoinLAN)
      ? joins.flatMap(address => redactJoinAddress([address]) ?? [])
      : undefined,
    devMode: asFlag(config.DevMode),
    isReadReplica: asFlag(config.ReadReplica),
    maxTrailingLogs: asInteger(config.AutopilotMaxTrailingLogs),
    rejoinAgeMaxMs: parseGoDuration(config.ServerRejoinAgeMax),
    encrypt: flagInText(gossip?.encrypted),
    acl: asFlag(config.ACLsEnabled),
    minQuorum: within(config.AutopilotMinQuorum, [0, MOST_SERVERS]),
    leavesOnTerminate: asFlag(config.LeaveOnTerm),
    stabilizationMs: parseGoDuration(config.AutopilotServerStabilizationTime),
  };
}

const STATES = ['Leader', 'Follower', 'Candidate', 'Shutdown'] as const;
const WHOLE_NUMBER = /^\d{1,15}$/;
const SERVER = /^Suffrage:(\w+) ID:(\S+) Address:(\S+)$/;
const CONFIGURATION_LENGTH = 64 * 1024;

/** `Stats` holds numbers as strings. */
function readNumber(value: unknown): number | undefined {
  return typeof value === 'string' && WHOLE_NUMBER.test(value)
    ? Number(value)
    : undefined;
}

/**
 * The end of the log, as Raft compares it in an election. `last_log_index` is 0
 * if all entries are in a snapshot, as after a recovery.
 */
function readLogEnd(
  stats: Record<string, unknown>,
): Pick<RaftStatsFacts, 'lastLogIndex' | 'lastLogTerm'> {
  const log = readNumber(stats.last_log_index);
  const snapshot = readNumber(stats.last_snapshot_index) ?? 0;
  return log !== undefined && snapshot > log
    ? {
        lastLogIndex: snapshot,
        lastLogTerm: readNumber(stats.last_snapshot_term),
      }
    : { lastLogIndex: log, lastLogTerm: readNumber(stats.last_log_term) };
}

/**
 * Reads `[{Suffrage:Voter ID:… Address:…} …]`. One unreadable entry voids the
 * list, because a quorum must not be counted from a part of it.
 */
function readServers(value: unknown): RaftStatsFacts['servers'] {
  if (typeof value !== 'string' || value.length > CONFIGURATION_LENGTH) {
    return undefined;
  }
  if (!value.startsWith('[{') || !value.endsWith('}]')) return undefined;
  const servers: NonNullable<RaftStatsFacts['servers']> = [];
  for (const entry of value.slice(2, -2).split('} {')) {
    const [, suffrage, id, at] = SERVER.exec(entry) ?? [];
    const [nodeId, address] = [asIdentifier(id), asIdentifier(at)];
    if (!nodeId || !address) return undefined;
    servers.push({ nodeId, address, voter: suffrage === 'Voter' });
  }
  return servers;
}

function parseRaft(value: unknown): RaftStatsFacts | undefined {
  const stats = asRecord(value);
  if (!stats) return undefined;
  const raft: RaftStatsFacts = {
    state: STATES.find(state => state === stats.state) ?? 'Unknown',
  };
  const numbers = {
    term: readNumber(stats.term),
    ...readLogEnd(stats),
    commitIndex: readNumber(stats.commit_index),
    appliedIndex: readNumber(stats.applied_index),
    snapshotIndex: readNumber(stats.last_snapshot_index),
    numPeers: readNumber(stats.num_peers),
    protocolVersion: readNumber(stats.protocol_version),
    lastContactMs: parseGoDuration(stats.last_contact),
  };
  for (const key of Object.keys(numbers) as Array<keyof typeof numbers>) {
    if (numbers[key] !== undefined) raft[key] = numbers[key];
  }
  const servers = readServers(stats.latest_configuration);
  if (servers) raft.servers = servers;
  return raft;
}

/** `member_time` is a Lamport clock, which each join and leave advances. */
function parseGossipCounters(value: unknown): string | undefined {
  const stats = asRecord(value);
  const counters = ['members', 'failed', 'left', 'member_time'].map(key =>
    readNumber(stats?.[key]),
  );
  return counters[0] === undefined ? undefined : counters.join('/');
}

/**
 * Whether the server knows other datacenters, or is configured with another
 * primary.
 */
function isFederated(
  config: ReturnType<typeof asRecord>,
  stats: ReturnType<typeof asRecord>,
): boolean {
  const primary = asIdentifier(config?.PrimaryDatacenter);
  const known = readNumber(asRecord(stats?.consul)?.known_datacenters) ?? 1;
  return known > 1 || (primary !== undefined && primary !== config?.Datacenter);
}

/**
 * `agent/self`: the agent's identity, leader, Raft statistics and configuration.
 */
export function parseSelf(
  value: unknown,
):
  | Pick<
      ConsulProbe,
      | 'nodeId'
      | 'nodeName'
      | 'address'
      | 'build'
      | 'datacenter'
      | 'isFederated'
      | 'primaryDatacenter'
      | 'isClient'
      | 'leader'
      | 'raft'
      | 'gossipCounters'
      | 'config'
    >
  | undefined {
  const self = asRecord(value);
  const config = asRecord(self?.Config);
  const nodeId = asIdentifier(config?.NodeID);
  if (!self || !nodeId) return undefined;
  const nodeName = asText(config?.NodeName, 256);
  const address = asIdentifier(asRecord(self.Member)?.Addr);
  const build = parseBuild(config?.Version);
  const datacenter = asIdentifier(config?.Datacenter);
  const primary = asIdentifier(config?.PrimaryDatacenter);
  const stats = asRecord(self.Stats);
  const raft = parseRaft(stats?.raft);
  const gossipCounters = parseGossipCounters(stats?.serf_lan);
  const running = parseServerConfig(self);
  return {
    nodeId,
    ...(nodeName && { nodeName }),
    ...(address && { address }),
    ...(build && { build }),
    ...(datacenter && { datacenter }),
    ...(isFederated(config, stats) && { isFederated: true as const }),
    ...(primary && primary !== datacenter && { primaryDatacenter: primary }),
    ...(config?.Server === false && { isClient: true as const }),
    ...parseLeader(asRecord(stats?.consul)?.leader_addr),
    ...(raft && { raft }),
    ...(gossipCounters && { gossipCounters }),
    ...(running && { config: running }),
  };
}
