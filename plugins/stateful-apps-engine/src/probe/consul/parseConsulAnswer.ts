import {
  asIdentifier,
  asRecord,
  asSentence,
  cleanText,
  ConsulOperation,
  ConsulProbe,
  ProbeError,
} from '../../common';
import { bodyText, readProxyFailure } from '../proxyFailure';
import { aclError } from './aclError';
import { CONSUL_ENDPOINTS } from './CONSUL_ENDPOINTS';
import {
  parseAutopilotConfiguration,
  parseAutopilotHealth,
} from './parseAutopilot';
import { parseMembers } from './parseMembers';
import { parseLeader, parsePeers, parseRaftConfiguration } from './parseRaft';
import { parseSelf } from './parseSelf';

const NO_LEADER = /no cluster leader|raft leader not found|no known leader/i;

/** Classifies a response with an error status. */
function readConsulFailure(
  operation: ConsulOperation,
  status: number,
  text: string,
  isCreated: boolean,
): ProbeError {
  const endpoint = `GET ${CONSUL_ENDPOINTS[operation]}`;
  const proxyFailure = readProxyFailure(endpoint, status, text);
  if (proxyFailure) return proxyFailure;
  if (status === 401 || status === 403)
    return aclError(operation, text, isCreated);
  if (NO_LEADER.test(text)) {
    return {
      kind: 'no-leader',
      endpoint,
      message: `Consul cannot answer ${endpoint} without a leader.`,
    };
  }
  const detail = asSentence(cleanText(text.trim(), 160));
  return {
    kind: 'failed',
    endpoint,
    message: `Consul returned status ${status} for ${endpoint}: ${detail} Check the server's log.`,
  };
}

const MIB = 1024 * 1024;

/** The part of a {@link ConsulProbe} that one response fills. */
export type ConsulAnswerFacts = Partial<
  Omit<ConsulProbe, 'kind' | 'podUid' | 'at' | 'errors'>
>;

/** Facts, or why there are none. */
export type ConsulAnswer =
  | { facts: ConsulAnswerFacts; error?: undefined }
  | { facts?: undefined; error: ProbeError };

/** `connect/ca/roots`. The trust domain is empty until the first leader has set up the CA. */
function parseRoots(value: unknown): ConsulAnswerFacts | undefined {
  const clusterId = asIdentifier(asRecord(value)?.TrustDomain);
  return clusterId ? { clusterId } : undefined;
}

const PARSERS: Readonly<
  Record<ConsulOperation, (value: unknown) => ConsulAnswerFacts | undefined>
> = {
  'consul-status-leader': parseLeader,
  'consul-status-peers': parsePeers,
  'consul-agent-members': parseMembers,
  'consul-agent-self': parseSelf,
  'consul-raft-configuration': parseRaftConfiguration,
  'consul-autopilot-health': parseAutopilotHealth,
  'consul-autopilot-configuration': parseAutopilotConfiguration,
  'consul-ca-roots': parseRoots,
};

/** Autopilot returns 429 with a complete body if the cluster is unhealthy. */
function isAnswer(operation: ConsulOperation, status: number): boolean {
  return (
    (status >= 200 && status < 300) ||
    (operation === 'consul-autopilot-health' && status === 429)
  );
}

/**
 * Parses a Consul server's response. Does not throw: an unusable response
 * becomes a {@link ProbeError}, and all text is cleaned and truncated.
 *
 * @param operation - the query.
 * @param status - the HTTP status.
 * @param body - the complete body.
 * @param maxBytes - a larger body is refused. Default: 1 MiB.
 * @param isCreated - whether this plugin created the app, which decides the fix for a missing token.
 */
export function parseConsulAnswer(
  operation: ConsulOperation,
  status: number,
  body: Uint8Array | string,
  maxBytes: number = MIB,
  isCreated: boolean = false,
): ConsulAnswer {
  const endpoint = `GET ${CONSUL_ENDPOINTS[operation]}`;
  if (body.length > maxBytes) {
    return {
      error: {
        kind: 'too-large',
        endpoint,
        message: `The response to ${endpoint} exceeds ${maxBytes / MIB} MiB and was not read.`,
      },
    };
  }
  const text = bodyText(body);
  let facts: ConsulAnswerFacts | undefined;
  if (isAnswer(operation, status)) {
    try {
      facts = PARSERS[operation](JSON.parse(text));
    } catch {
      // Invalid JSON is reported below, like a response of the wrong shape.
      facts = undefined;
    }
    // A server always lists itself, so an empty list means that ACLs filtered
    // it.
    if (facts?.members?.length === 0) {
      return { error: aclError(operation, '', isCreated) };
    }
    if (facts) return { facts };
    if (status !== 429) {
      return {
        error: {
          kind: 'malformed',
          endpoint,
          message: `The response to ${endpoint} is not a valid Consul response. Check that the port is Consul's HTTP API.`,
        },
      };
    }
  }
  return { error: readConsulFailure(operation, status, text, isCreated) };
}
