import { consulPorts } from '../consulPorts';
import { Exchange } from './Exchange';
import { nodeJson } from './nodeJson';

/**
 * `GET /v1/catalog/service/consul`: the servers, as far as the catalog knows.
 * No other service is simulated.
 */
export function catalogService(exchange: Exchange): void {
  exchange.withReader(server => {
    if (!exchange.mayOrRefuse('service:read', 'consul') || !server.raft) return;
    const isConsul = exchange.path.endsWith('/consul');
    const nodes = isConsul ? [...server.raft.data.nodes] : [];
    const { datacenter } = exchange.agent.config;
    exchange.json(
      nodes.map(([name, node]) => ({
        ...nodeJson(name, node, datacenter),
        ServiceID: 'consul',
        ServiceName: 'consul',
        ServiceTags: [],
        ServiceAddress: '',
        ServicePort: consulPorts.server,
      })),
    );
  });
}
