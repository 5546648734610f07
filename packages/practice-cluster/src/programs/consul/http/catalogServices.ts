import { Exchange } from './Exchange';

/**
 * `GET /v1/catalog/services`: the names of services, with their tags. Only
 * `consul` exists here.
 */
export function catalogServices(exchange: Exchange): void {
  exchange.withReader(server => {
    const { access } = exchange;
    if (access.kind === 'refused') {
      exchange.text(403, access.why);
      return;
    }
    const isSeen =
      access.kind === 'all' && (server.raft?.data.nodes.size ?? 0) > 0;
    exchange.json(
      isSeen ? { consul: [] } : {},
      200,
      exchange.catalogHeaders(server),
    );
  });
}
