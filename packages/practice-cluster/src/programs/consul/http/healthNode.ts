import { Exchange } from './Exchange';

/** `GET /v1/health/node/NAME`: the Serf health check. */
export function healthNode(exchange: Exchange): void {
  const name = exchange.path.slice('/v1/health/node/'.length);
  exchange.withReader(({ raft }) => {
    if (!exchange.mayOrRefuse('node:read', name)) return;
    const node = raft?.data.nodes.get(name);
    const isAlive = node?.health === 'passing';
    exchange.json(
      node
        ? [
            {
              Node: name,
              CheckID: 'serfHealth',
              Name: 'Serf Health Status',
              Status: node.health,
              Output: isAlive
                ? 'Agent alive and reachable'
                : 'Agent not live or unreachable',
            },
          ]
        : [],
    );
  });
}
