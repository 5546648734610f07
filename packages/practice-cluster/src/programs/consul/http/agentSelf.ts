import { CONSUL_VERSION } from '../consulVersion';
import { agentStats } from './agentStats';
import { Exchange } from './Exchange';
import { memberJson } from './memberJson';

/**
 * `GET /v1/agent/self`. `DebugConfig` has only the settings that the agent's
 * arguments can give here.
 */
export function agentSelf(exchange: Exchange): void {
  const { agent } = exchange;
  const { config, nodeId, gossip } = agent;
  if (!exchange.mayOrRefuse('agent:read', config.nodeName)) return;
  const self = gossip.member(config.nodeName);
  // Consul treats `bootstrap-expect=1` as `bootstrap`.
  const isAlone = config.bootstrapExpect === 1;
  exchange.json({
    Config: {
      Datacenter: config.datacenter,
      PrimaryDatacenter: config.datacenter,
      NodeName: config.nodeName,
      NodeID: nodeId,
      Revision: '',
      Server: config.server,
      Version: CONSUL_VERSION,
    },
    DebugConfig: {
      ACLResolverSettings: {
        ACLDefaultPolicy: config.acl.deny ? 'deny' : 'allow',
        ACLsEnabled: config.acl.enabled,
      },
      ACLsEnabled: config.acl.enabled,
      AutopilotMinQuorum: config.autopilot.minQuorum,
      Bootstrap: isAlone,
      BootstrapExpect: isAlone ? 0 : config.bootstrapExpect,
      ClientAddrs: config.clientAddress.split(' '),
      DataDir: config.dataDirectory,
      Datacenter: config.datacenter,
      DevMode: config.dev,
      HTTPPort: config.httpPort,
      HTTPSPort: config.httpsPort,
      EncryptKey: 'hidden',
      LeaveOnTerm: config.leaveOnTerminate,
      NodeID: nodeId,
      NodeName: config.nodeName,
      RaftProtocol: 3,
      RetryJoinLAN: config.retryJoin,
      ServerMode: config.server,
      UIConfig: { Enabled: config.ui },
      Version: CONSUL_VERSION,
    },
    Member: self && memberJson(self),
    Stats: agentStats(agent),
    Meta: {
      'consul-network-segment': '',
      'consul-version': CONSUL_VERSION,
    },
  });
}
