import { Exchange } from './Exchange';
import { nodeJson } from './nodeJson';

/** `GET /v1/catalog/nodes`. */
export function catalogNodes(exchange: Exchange): void {
  exchange.withReader(server => {
    const { raft } = server;
    if (!raft) return;
    const { access } = exchange;
    if (access.kind === 'refused') {
      exchange.text(403, access.why);
      return;
    }
    const visible = access.kind === 'all' ? raft.data.nodes : [];
    const nodes = [...visible].sort(([one], [other]) => (one < other ? -1 : 1));
    const { datacenter } = exchange.agent.config;
    exchange.json(
      nodes.map(([name, node]) => nodeJson(name, node, datacenter)),
      200,
      exchange.catalogHeaders(server),
    );
  });
}
