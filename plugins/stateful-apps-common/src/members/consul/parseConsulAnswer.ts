import { asSentence } from '../../lib/json';
import { cleanText } from '../../lib/text';
import { ConsulProbe, ProbeError } from '../../model';
import { bodyText, readProxyFailure } from '../proxyFailure';
import { aclError } from './aclError';
import { CONSUL_ENDPOINTS } from './CONSUL_ENDPOINTS';
import { ConsulOperation } from './ConsulOperation';
import {
  parseAutopilotConfiguration,
  parseAutopilotHealth,
} from './parseAutopilot';
import { parseMembers } from './parseMembers';
import { parseLeader, parsePeers, parseRaftConfiguration } from './parseRaft';
import { parseSelf } from './parseSelf';

const NO_LEADER = /no cluster leader|raft leader not found|no known leader/i;

/**
 * What an answer with an error status means.
 *
 * @internal
 */
function readConsulFailure(
  operation: ConsulOperation,
  status: number,
  text: string,
): ProbeError {
  const endpoint = `GET ${CONSUL_ENDPOINTS[operation]}`;
  const proxyFailure = readProxyFailure(endpoint, status, text);
  if (proxyFailure) return proxyFailure;
  if (status === 401 || status === 403) return aclError(operation, text);
  if (NO_LEADER.test(text)) {
    return {
      kind: 'no-leader',
      endpoint,
      message: `Consul cannot answer ${endpoint} without a leader.`,
    };
  }
  const said = asSentence(cleanText(text.trim(), 160));
  return {
    kind: 'failed',
    endpoint,
    message: `Consul answered ${endpoint} with status ${status}: ${said} Look at the log of the server.`,
  };
}

const MIB = 1024 * 1024;

/**
 * The part of a {@link ConsulProbe} that one answer fills.
 *
 * @public
 */
export type ConsulAnswerFacts = Partial<
  Omit<ConsulProbe, 'kind' | 'podUid' | 'at' | 'errors'>
>;

/** Facts, or why there are none. @public */
export type ConsulAnswer =
  | { facts: ConsulAnswerFacts; error?: undefined }
  | { facts?: undefined; error: ProbeError };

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
};

/** Autopilot answers 429 with its whole body when it is not healthy. */
function isAnswer(operation: ConsulOperation, status: number): boolean {
  return (
    (status >= 200 && status < 300) ||
    (operation === 'consul-autopilot-health' && status === 429)
  );
}

/**
 * Reads what a Consul server answered. Does not throw: an answer that is no
 * answer is a {@link ProbeError}, and every text is cleaned and cut.
 *
 * @param operation - what was asked.
 * @param status - HTTP status of the answer.
 * @param body - the body, whole.
 * @param maxBytes - a larger body is refused. Default: 1 MiB.
 * @public
 */
export function parseConsulAnswer(
  operation: ConsulOperation,
  status: number,
  body: Uint8Array | string,
  maxBytes: number = MIB,
): ConsulAnswer {
  const endpoint = `GET ${CONSUL_ENDPOINTS[operation]}`;
  if (body.length > maxBytes) {
    return {
      error: {
        kind: 'too-large',
        endpoint,
        message: `The answer to ${endpoint} is larger than ${
          maxBytes / MIB
        } MiB and was not read.`,
      },
    };
  }
  const text = bodyText(body);
  let facts: ConsulAnswerFacts | undefined;
  if (isAnswer(operation, status)) {
    try {
      facts = PARSERS[operation](JSON.parse(text));
    } catch {
      // No JSON: told below, as an answer of the wrong shape is.
      facts = undefined;
    }
    // A server knows itself at least: where it names nobody, it may not.
    if (facts?.members?.length === 0) {
      return { error: aclError(operation) };
    }
    if (facts) return { facts };
    if (status !== 429) {
      return {
        error: {
          kind: 'malformed',
          endpoint,
          message: `The answer to ${endpoint} is not what Consul answers. Check that the port is Consul's HTTP API.`,
        },
      };
    }
  }
  return { error: readConsulFailure(operation, status, text) };
}
