import { ConsulConfigFacts } from '../model';
import { asFlag } from '../raw/asFlag';
import { asInteger } from '../raw/asInteger';
import { asList } from '../raw/asList';
import { asRecord } from '../raw/asRecord';
import { asText } from '../raw/asText';
import { parseGoDuration } from '../members/consul/values';
import { redactJoinAddress } from './showJoin';

const ADDRESSES = 64;
const ADDRESS_LENGTH = 128;
const JOIN_LENGTH = 512;
/** -1 is a port that is not served. */
const PORTS = [-1, 65535] as const;
const MOST_SERVERS = 9999;

/** Nothing that a shell would take for more than a path: it gets into commands. */
const PATH = /^\/[\w./-]{0,255}$/;

/** `Stats` holds its switches as texts. */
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

/**
 * `DebugConfig` of `agent/self`: what a server runs with, wherever it was set.
 * Consul hides keys in it, so that only the numbers beside it tell whether
 * gossip is encrypted.
 *
 * @returns `undefined` where it has none.
 * @internal
 */
export function parseServerConfig(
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
    // Before Consul 1.12 there was one for all ports.
    caFile: pathIn(
      asRecord(asRecord(config.TLS)?.HTTPS)?.CAFile ?? config.CAFile,
    ),
    // Consul itself makes `bootstrap` of a `bootstrap-expect` of 1.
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
