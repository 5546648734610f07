import { ConsulOperation, isTokenRejection, ProbeError } from '../../common';
import { CONSUL_ENDPOINTS } from './CONSUL_ENDPOINTS';

const SETTING = 'statefulApps.clusters[].consul';

/** Consul's response to a valid token that lacks a permission. */
const WEAK_TOKEN = /token with AccessorID/i;
/** Consul 1.14 names the anonymous token by its fixed accessor ID. */
const ANONYMOUS_ACCESSOR = '00000000-0000-0000-0000-000000000002';

/** The ACL permission that each endpoint requires. */
const ACL_RULES: Readonly<Record<ConsulOperation, string>> = {
  'consul-status-leader': 'none',
  'consul-status-peers': 'none',
  'consul-agent-members': 'node:read',
  'consul-agent-self': 'agent:read',
  'consul-raft-configuration': 'operator:read',
  'consul-autopilot-health': 'operator:read',
  'consul-autopilot-configuration': 'operator:read',
  'consul-ca-roots': 'none',
};

function messageFor(
  rule: string,
  response: string,
  isCreated: boolean,
): string {
  if (isTokenRejection(response)) {
    return `Consul does not recognize the token in ${SETTING}.`;
  }
  if (WEAK_TOKEN.test(response) && !response.includes(ANONYMOUS_ACCESSOR)) {
    return `The token in ${SETTING} lacks ${rule}.`;
  }
  if (isCreated) {
    return `Consul requires a token with ${rule}. Enable useAppSecrets in statefulApps.create.clusters, or set such a token in ${SETTING}.`;
  }
  return response
    ? `Consul requires a token with ${rule}. Set one in ${SETTING}.`
    : `Consul requires a token with ${rule}. The token in ${SETTING} lacks it or is not set.`;
}

/**
 * The error for a query that ACLs denied.
 *
 * @param response - Consul's response. Without it, a missing token and a weak
 * one look the same.
 * @param isCreated - Whether this plugin created the app, and so its token.
 */
export function aclError(
  operation: ConsulOperation,
  response: string,
  isCreated: boolean,
): ProbeError {
  return {
    kind: 'acl',
    endpoint: `GET ${CONSUL_ENDPOINTS[operation]}`,
    message: messageFor(ACL_RULES[operation], response, isCreated),
    ...(isTokenRejection(response) && { rejectedTokenSource: SETTING }),
  };
}
