import { ProbeError } from '../../model';
import { CONSUL_ENDPOINTS } from './CONSUL_ENDPOINTS';
import { ConsulOperation } from './ConsulOperation';

const SETTING = 'statefulApps.clusters[].consul';

/** What a server says of a token that it does not know. */
const UNKNOWN_TOKEN = /ACL not found|token does not exist/i;
/** What it says of one that it knows. */
const WEAK_TOKEN = /token with AccessorID/i;
/** Consul 1.14 names the anonymous token by its fixed accessor ID. */
const ANONYMOUS_ACCESSOR = '00000000-0000-0000-0000-000000000002';

/** Read rights that each endpoint needs where ACLs are on. */
const ACL_RULES: Readonly<Record<ConsulOperation, string>> = {
  'consul-status-leader': 'none',
  'consul-status-peers': 'none',
  'consul-agent-members': 'node:read',
  'consul-agent-self': 'agent:read',
  'consul-raft-configuration': 'operator:read',
  'consul-autopilot-health': 'operator:read',
  'consul-autopilot-configuration': 'operator:read',
};

function messageFor(rule: string, said: string): string {
  if (UNKNOWN_TOKEN.test(said)) {
    return `Consul does not know the token of ${SETTING}; it is wrong or was revoked.`;
  }
  if (WEAK_TOKEN.test(said) && !said.includes(ANONYMOUS_ACCESSOR)) {
    return `The token of ${SETTING} lacks ${rule}.`;
  }
  return said
    ? `Consul wants a token with ${rule}; ${SETTING} takes one.`
    : `Consul wants a token with ${rule}: that of ${SETTING} lacks it, or there is none.`;
}

/**
 * Access control keeps an answer back.
 *
 * @param said - Consul's own words; without any nobody can tell whether there was a token.
 * @internal
 */
export function aclError(operation: ConsulOperation, said = ''): ProbeError {
  return {
    kind: 'acl',
    endpoint: `GET ${CONSUL_ENDPOINTS[operation]}`,
    message: messageFor(ACL_RULES[operation], said),
  };
}
