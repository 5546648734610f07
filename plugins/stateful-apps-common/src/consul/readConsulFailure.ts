import { ProbeError } from '../model';
import { readProxyFailure } from '../members/proxyFailure';
import { asSentence } from '../raw/asSentence';
import { cleanText } from '../lib/text';
import { aclError } from '../members/consul/aclError';
import { CONSUL_ENDPOINTS } from '../members/consul/CONSUL_ENDPOINTS';
import { ConsulOperation } from '../members/consul/ConsulOperation';

const NO_LEADER = /no cluster leader|raft leader not found|no known leader/i;

/**
 * What an answer with an error status means.
 *
 * @internal
 */
export function readConsulFailure(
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
