import { ConsulOperation } from '../../common';

/**
 * The path and query of each operation. No other path is requested. The Raft
 * configuration uses `stale`, so a server without a leader answers from its own
 * state.
 */
export const CONSUL_ENDPOINTS: Readonly<Record<ConsulOperation, string>> = {
  'consul-status-leader': '/v1/status/leader',
  'consul-status-peers': '/v1/status/peers',
  'consul-agent-members': '/v1/agent/members',
  'consul-agent-self': '/v1/agent/self',
  'consul-raft-configuration': '/v1/operator/raft/configuration?stale',
  'consul-autopilot-health': '/v1/operator/autopilot/health',
  'consul-autopilot-configuration': '/v1/operator/autopilot/configuration',
  'consul-ca-roots': '/v1/connect/ca/roots?stale',
};
