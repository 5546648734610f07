import { ConsulProbe, RaftStatsFacts } from '../../model';
import { asIdentifier } from '../../raw/asIdentifier';
import { asRecord } from '../../raw/asRecord';
import { asText } from '../../raw/asText';
import { parseBuild } from '../../consul/parseBuild';
import { parseGoDuration } from './values';
import { parseServerConfig } from '../../consul/parseServerConfig';

const STATES = ['Leader', 'Follower', 'Candidate', 'Shutdown'] as const;
const WHOLE_NUMBER = /^\d{1,15}$/;
const SERVER = /^Suffrage:(\w+) ID:(\S+) Address:(\S+)$/;
const CONFIGURATION_LENGTH = 64 * 1024;

/** `Stats` holds its numbers as texts. */
function readNumber(value: unknown): number | undefined {
  return typeof value === 'string' && WHOLE_NUMBER.test(value)
    ? Number(value)
    : undefined;
}

/**
 * Where the log ends, as raft compares it in an election. It tells 0 of one
 * whose entries are all in a snapshot, as they are after a recovery.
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

/** Whether there are other datacenters: those that it has met, or the primary that it is told of. */
function isFederated(
  config: ReturnType<typeof asRecord>,
  stats: ReturnType<typeof asRecord>,
): boolean {
  const primary = asIdentifier(config?.PrimaryDatacenter);
  const known = readNumber(asRecord(stats?.consul)?.known_datacenters) ?? 1;
  return known > 1 || (primary !== undefined && primary !== config?.Datacenter);
}

/** `agent/self`: who this agent is, its raft numbers, and what it runs with. @internal */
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
      | 'isClient'
      | 'raft'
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
  const stats = asRecord(self.Stats);
  const raft = parseRaft(stats?.raft);
  const running = parseServerConfig(self);
  return {
    nodeId,
    ...(nodeName && { nodeName }),
    ...(address && { address }),
    ...(build && { build }),
    ...(datacenter && { datacenter }),
    ...(isFederated(config, stats) && { isFederated: true as const }),
    ...(config?.Server === false && { isClient: true as const }),
    ...(raft && { raft }),
    ...(running && { config: running }),
  };
}
